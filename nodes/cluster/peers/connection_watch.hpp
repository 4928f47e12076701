// Signs of life on the connections of a process. CAF's own end a connection that is still being
// made when their time comes, so that none is ever made to somebody far away; this does the same
// for those that are there, and gives the others time.
#pragma once

#include "nodes/cluster/peers/far_ends.hpp"

#include <caf/actor.hpp>
#include <caf/actor_system.hpp>

#include <cstdint>
#include <memory>

namespace touchline::cluster {

/// The least silence after which a node drops a client. A client whose messages are lost on their
/// way still hears the node, and changes its route only when the node hangs up.
inline constexpr int64_t min_client_silence_ms = 3'000;

/// Times of a watch, in milliseconds.
struct watch_options {
  /// How often this process shows every other end that it is there.
  int64_t heartbeat_ms = 80;
  /// An other end from which nothing comes for so long is gone.
  int64_t silence_ms = 1'000;
  /// The same until the handshake is complete.
  int64_t handshake_ms = 10'000;
};

/// Watches all connections of CAF in a process, as long as it lives. CAF's own heartbeats have to
/// be off. While the node is stalled, it hangs up on whoever calls.
class connection_watch {
public:
  connection_watch(caf::actor_system& system, const watch_options& options,
                   std::shared_ptr<const far_ends> ends);
  connection_watch(const connection_watch&) = delete;
  connection_watch& operator=(const connection_watch&) = delete;
  ~connection_watch();

private:
  caf::actor_system& system_;
  caf::actor watch_;
};

} // namespace touchline::cluster
