// What one node says about itself when an operator asks: its entities, supervisors, logs and
// metrics, and what it does with them when told to. Who asks, and whether he may, is settled
// before.
#pragma once

#include "actors/runtime/partitions/inspection.hpp"
#include "nodes/cluster/admin/gateway_inspection.hpp"
#include "nodes/cluster/admin/node_compaction.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/node_environment.hpp"
#include "nodes/cluster/reads/recent_entries.hpp"
#include "nodes/records/state_replay.hpp"

#include <caf/event_based_actor.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// Patience with the actors of a node, and with other nodes, in milliseconds.
inline constexpr int64_t node_patience_ms = 5'000;

/// The answer for a partition that nobody is known to lead.
Reply no_leader(uint32_t partition);

/// The answer to a FaultOrder outside the demo.
Reply no_faults();

/// The address of the entity that a question is about; empty for none.
std::string address_of(const AdminRequest& x);

/// Part of the actor that serves operators, on whose behalf it asks the others of its node. Lives
/// as long as that one.
class node_inspection {
public:
  using reply_callback = std::function<void(Reply)>;

  /// `node` is the node's own actor.
  node_inspection(caf::event_based_actor* self, std::shared_ptr<node_environment> environment,
                  caf::actor node);

  /// Answers a question for this node alone, at once or later.
  void find(const AdminRequest& x, const reply_callback& then);

private:
  template <class Question>
  auto ask(const caf::actor& to, Question question) {
    return self_->request(to, std::chrono::milliseconds{node_patience_ms}, std::move(question));
  }

  void list(const ActorsQuery& query, const reply_callback& then);
  void show_top(const TopQuery& query, const reply_callback& then);
  void inject_fault(const FaultOrder& order, const reply_callback& then);
  template <class Order>
  void order_entity(const Order& order, const reply_callback& then);
  void show_supervisors(const reply_callback& then);
  void add_partition(NodeSupervisor& out, uint32_t partition, const actors::census* found) const;
  void inspect(const InspectQuery& query, const reply_callback& then);
  void replay(const std::shared_ptr<nodes::state_replay>& state, const reply_callback& then);
  void add_row(const std::shared_ptr<nodes::state_replay>& state, const reply_callback& then);
  void tail(const TailQuery& query, const reply_callback& then);
  void carry_out(const EntityOrder& order, const reply_callback& then);
  void snapshot(const reply_callback& then);
  void rebuild(const RebuildOrder& order, const reply_callback& then);
  void show_status(const reply_callback& then);
  Reply set_log_level(const LogLevel& x) const;
  TimeConfirmation confirm_time(int64_t time_ms) const;
  /// The partitions that this node leads.
  std::vector<uint32_t> led() const;

  actors::router& routes() const { return environment_->runtime->routes(); }
  uint32_t self_id() const { return environment_->self.id(); }

  caf::event_based_actor* self_;
  std::shared_ptr<node_environment> environment_;
  caf::actor node_;
  node_compaction compaction_;
  recent_entries recent_;
  gateway_inspection gateways_{self_, environment_, node_};
};

} // namespace touchline::cluster
