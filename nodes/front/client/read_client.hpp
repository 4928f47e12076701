// Sends a read to wherever its consistency level lets it be answered.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/client/consistency.hpp"
#include "nodes/front/client/guarded_client.hpp"
#include "nodes/front/client/replica_client.hpp"

#include <caf/telemetry/counter.hpp>

#include <array>
#include <functional>
#include <memory>
#include <string>

namespace touchline::front {

struct read_result {
  answer reply;
  /// See `guarded_callback`.
  int64_t retry_after_ms = 0;
  /// For how long the replica that answered has had no leader; 0 if the answer is up to date.
  int64_t stale_ms = 0;
  /// The entity had not changed after this time, in milliseconds since 1970.
  int64_t changed_ms = 0;
};

/// Thread safe.
class read_client {
public:
  using shared_message = std::shared_ptr<const google::protobuf::Message>;
  using callback = std::function<void(const read_result&)>;

  /// The arguments must outlive it. Without `replicas`, leaders answer at every level.
  read_client(nodes::league_access& access, guarded_client& leaders, replica_client* replicas);

  /// Returns at once. `done` is called once, on any thread, and must not block.
  void ask(const message_info& info, shared_message body, const read_requirement& wanted,
           callback done, std::string traceparent = {});

  /// Blocks until the answer has come, or the gateway is stopping.
  read_result wait_for(const message_info& info, shared_message body, consistency level);

private:
  struct pending_read {
    const message_info& info;
    shared_message body;
    read_requirement wanted;
    callback done;
    std::string traceparent;
  };
  using shared_read = std::shared_ptr<const pending_read>;

  void ask_replica(const shared_read& x, const std::string& address);
  void ask_leader(const shared_read& x);
  static void finish(const pending_read& x, const read_result& result);

  nodes::league_access& access_;
  guarded_client& leaders_;
  replica_client* replicas_;
  /// By level.
  std::array<caf::telemetry::int_counter*, 3> by_leader_{};
  caf::telemetry::int_counter* by_local_replica_;
  caf::telemetry::int_counter* by_remote_replica_;
  caf::telemetry::int_counter* by_stale_replica_;
};

} // namespace touchline::front
