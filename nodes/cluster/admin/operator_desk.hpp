// Serves operators on one node: finds out who asks, asks the other nodes and makes one answer of
// theirs, has things done, and records who did them. Everything takes place next to the node's own
// actor, on a thread of its own that gives way to the others: who serves the league goes on with
// its work.
//
// A program asks one node, which checks who it is. What that node asks of the others is trusted as
// it is: they have proved to each other that they are nodes of the cluster.
#pragma once

#include "actors/runtime/message_sender.hpp"
#include "messages/runtime/operations.hpp"
#include "nodes/cluster/admin/credential_issuer.hpp"
#include "nodes/cluster/admin/node_inspection.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/cluster/membership/node_messages.hpp"
#include "nodes/cluster/node_environment.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Patience of the desk with entities, in milliseconds; with nodes it is `node_patience_ms`.
inline constexpr int64_t entity_patience_ms = 5'000;

/// An action that is not in the audit after so long is answered nevertheless; recording it is tried
/// for `audit_patience_ms`.
inline constexpr int64_t audit_wait_ms = 2'000;
inline constexpr int64_t audit_patience_ms = 60'000;

/// Questions that a desk works on at the same time; more are refused as overloaded.
inline constexpr size_t max_desk_tasks = 256;

/// The same for those that ask what a connection may do.
inline constexpr size_t max_introductions = 4'096;

/// Attempts and notes of those who may not act that a desk records in the audit per minute; the
/// others are only logged.
inline constexpr size_t max_audited_refusals = 30;

/// The actor of a node that serves operators. See the head of this file.
class operator_desk : public caf::event_based_actor {
public:
  operator_desk(caf::actor_config& config, std::shared_ptr<node_environment> environment,
                caf::actor node);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.desk"; }

private:
  /// A request on its way through the desk.
  struct task {
    serve_request request;
    caf::response_promise promise;
    ClusterMap map;
    /// Of the map.
    std::optional<nodes::identity_key> key;
    Authority authority;
    bool open = true;
  };
  using task_ptr = std::shared_ptr<task>;

  /// Answers of several actors.
  struct round {
    size_t open = 1;
    std::vector<Reply> replies;
    std::vector<uint32_t> unreached;
    std::function<void(round&)> then;

    void done() {
      if (--open == 0)
        then(*this);
    }
  };

  // -- who asks -----------------------------------------------------------------------------------

  caf::result<Reply> serve(serve_request& x);
  void admit(const task_ptr& x);
  void admit_holder(const task_ptr& x);
  void admit_account(const task_ptr& x);
  void admit_nobody(const task_ptr& x);
  void admitted(const task_ptr& x);
  void introduce(const task_ptr& x);
  using found_operators = tl::expected<AuditSummary, std::string>;
  using operators_callback = std::function<void(const found_operators&)>;
  void find_operators(operators_callback then);
  void remember_operators();

  template <class Message>
  void give_credential(const task_ptr& x, const credential_request<Message>& question);

  // -- the answer ---------------------------------------------------------------------------------

  void perform(const task_ptr& x);
  void gather(const task_ptr& x);
  void to_leader(const task_ptr& x, uint32_t partition);
  void to_node(const task_ptr& x, const caf::actor& peer);
  void to_own_node(const task_ptr& x);
  void finish(const task_ptr& x, Reply reply);
  void deliver(const task_ptr& x, Reply reply);
  void audit(const task_ptr& x, const Reply& reply, const std::function<void(bool)>& then);

  // -- entities -----------------------------------------------------------------------------------

  /// A message that waits for its answer for `entity_patience_ms`.
  template <class Message>
  actors::sent_message to_entity(std::string id, Message message,
                                 actors::answer_callback then) const;
  actors::sent_message to_entity(std::string id, uint32_t number,
                                 std::shared_ptr<const google::protobuf::Message> body,
                                 actors::answer_callback then) const;
  void ask_entity(actors::sent_message message);
  void take_answer(const answer& x);
  void chase();
  void chase_later();

  int64_t now_ms() const { return environment_->time->steady_ms(); }
  actors::router& routes() const { return environment_->runtime->routes(); }
  uint32_t self_id() const { return environment_->self.id(); }

  std::shared_ptr<node_environment> environment_;
  std::shared_ptr<const peer_environment> connections_;
  caf::actor node_;
  /// Until this actor ends: it holds the node, which holds this actor.
  std::unique_ptr<node_inspection> inspection_;
  operator_gate gate_;
  size_t tasks_ = 0;
  std::vector<operators_callback> waiting_for_operators_;
  actors::message_sender sender_;
  bool chasing_ = false;
  int64_t refusals_since_ms_ = 0;
  size_t refusals_ = 0;
};

} // namespace touchline::cluster
