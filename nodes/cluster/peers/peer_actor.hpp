// One end of a connection between two processes of a cluster. Whatever this process has for the
// other one goes through here: consensus, commands and their answers, messages between entities,
// questions. What piles up while a batch is being put together shares it, and a slow peer costs a
// bounded buffer and nothing else (`peer_outbox`).
//
// To the rest of the process it looks like the partitions that the other end leads: it takes what
// they take, and answers as they do.
#pragma once

#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision_pair.hpp"
#include "nodes/cluster/peers/far_ends.hpp"
#include "nodes/cluster/peers/passed_commands.hpp"
#include "nodes/cluster/peers/peer_messages.hpp"
#include "nodes/cluster/peers/peer_outbox.hpp"
#include "nodes/cluster/peers/program_rights.hpp"
#include "nodes/cluster/peers/program_time.hpp"
#include "nodes/cluster/peers/program_view.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/cluster/replicas/replicated_log.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>

#include <atomic>
#include <memory>
#include <string>
#include <unordered_map>

namespace touchline::cluster {

/// Bounds of a connection.
struct peer_options {
  /// Beyond `max_waiting_bytes` consensus and messages between entities are lost here, which they
  /// survive; commands, questions and answers to them are refused as overloaded.
  outbox_options outbox;
  /// Commands and questions that wait for the other end.
  size_t max_pending = 65'536;
  /// Patience with the first words of the other end, in milliseconds.
  int64_t handshake_ms = 3'000;
  /// A question that nobody answers fails after so long.
  int64_t request_ms = 60'000;
  /// Of what is known about a program at the other end.
  rights_limits rights;
};

/// What a connection needs of its process.
struct peer_environment {
  /// The router of the process; null as long as it knows no cluster.
  actors::router* routes = nullptr;
  std::shared_ptr<replica_table> replicas;
  const actors::clock* time = nullptr;
  /// The clock that dates the commands of programs; null if they keep their own time.
  const actors::clock* entity_time = nullptr;
  peer_options options;
  /// Hears of peer_up, peer_down, news_input; answers serve_request; creates replicas.
  caf::actor owner;
  /// The server that consensus messages for a replica that is not there yet may create.
  consensus::server_id self = 0;
  /// The birth of the cluster that this node belongs to; 0 while it belongs to none. What it says
  /// of itself when it connects: a node that seems to belong to none lets others found a cluster.
  std::atomic<uint64_t> birth = 0;
  /// When this process last heard that the cluster has no operators, and therefore asks nobody for
  /// rights; 0 for never, or when it has some.
  mutable std::atomic<int64_t> unguarded_ms = 0;
  std::shared_ptr<far_ends> ends = std::make_shared<far_ends>();
  std::shared_ptr<std::atomic<int64_t>> running = std::make_shared<std::atomic<int64_t>>(0);
};

/// To the owner: a replica of this partition is spoken to and is not there. The message is lost.
struct missing_replica {
  uint32_t partition = 0;
};

/// The actor of one connection. See the head of this file.
class peer_actor : public caf::event_based_actor {
public:
  /// The end that was called: `who` spoke first, through `remote`.
  peer_actor(caf::actor_config& config, std::shared_ptr<const peer_environment> environment,
             peer_identity who, caf::actor remote);

  /// The end that calls: introduces itself with `hello` to `gateway`, which was found at `host`.
  /// It ends unless the node `expected` answers, or that is 0. With `via`, `gateway` is the
  /// connection to that node, which relays.
  peer_actor(caf::actor_config& config, std::shared_ptr<const peer_environment> environment,
             wire_hello hello, caf::actor gateway, std::string host, uint32_t expected = 0,
             uint32_t via = 0);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.peer"; }

private:
  /// A command of this process that the other end has not answered.
  struct pending_command {
    caf::strong_actor_ptr sender;
    uint64_t request = 0;
    std::string id;
    int64_t until_ms = 0;
  };

  struct pending_request {
    caf::response_promise promise;
    int64_t until_ms = 0;
  };

  void greet();
  void welcomed(const wire_welcome& x);
  caf::result<wire_welcome> pass_call(const caf::actor& to, caf::message call);
  void enter(const caf::actor& remote);
  void begin(caf::actor remote);
  void end(const std::string& why, bool is_stalled = false);

  // -- out ----------------------------------------------------------------------------------------

  void forward(const caf::message& content);
  void refuse(const caf::strong_actor_ptr& to, const header& head, const refusal& why);
  void answer_passed(answer& x);
  void answer_out(answer& x);
  void acknowledge_out(const actors::acknowledgements& x);
  caf::result<Reply> ask(const peer_request& x);
  void tell(const std::string& news);
  void added();
  void flush();

  // -- in -----------------------------------------------------------------------------------------

  bool is_from_other_end();
  void take(wire_batch& x);
  void take(const wire_piece& x);
  void take_content(wire_batch& x);
  void take_news(const std::string& bytes);
  void take_consensus(wire_consensus& x);
  void take_message(wire_message& x);
  void refuse_other_end(const header& head, const refusal& why);
  void take_answer(answer& x);
  void take_request(wire_call& x);
  void take_reply(const wire_call& x);

  void serve(uint64_t number, serve_request question);
  void respond(uint64_t number, const Reply& reply);
  void note_received(uint64_t number, size_t bytes);
  void send_receipt(std::optional<uint64_t> number);
  void receipt(uint64_t number);
  void expire();

  // -- what a program may do ----------------------------------------------------------------------

  void ask_for_rights();
  void take_held(held_work held);

  int64_t now_ms() const { return environment_->time->steady_ms(); }

  std::shared_ptr<const peer_environment> environment_;
  const peer_options& options_;
  peer_identity who_;
  /// What the other end understands.
  revision_pair revisions_;
  wire_hello hello_;
  caf::actor gateway_;
  /// The connection to the node that relays this one, at the end that called.
  caf::actor to_relay_;
  std::string host_;
  uint32_t expected_ = 0;
  caf::actor remote_;
  bool active_ = false;
  /// See admit_replicas.
  bool admits_replicas_ = false;
  /// The other end called.
  bool is_called_ = false;

  peer_outbox outbox_{options_.outbox};
  bool flush_queued_ = false;
  /// The other end puts together what comes in pieces.
  bool takes_pieces_ = false;
  piece_collector pieces_;

  receipt_schedule receipts_;
  bool receipt_queued_ = false;

  uint64_t last_token_ = 0;
  std::unordered_map<uint64_t, pending_command> commands_;
  std::unordered_map<uint64_t, pending_request> requests_;
  passed_commands passed_{2 * options_.request_ms};

  /// Of the program at the other end; not used for a node.
  program_rights rights_;
  program_time program_time_;
  program_view view_{options_.max_pending, 2 * options_.request_ms};
};

} // namespace touchline::cluster

CAF_BEGIN_TYPE_ID_BLOCK(touchline_peer_owner, first_custom_type_id + 355)
  CAF_ADD_TYPE_ID(touchline_peer_owner, (touchline::cluster::missing_replica))
CAF_END_TYPE_ID_BLOCK(touchline_peer_owner)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::missing_replica)
