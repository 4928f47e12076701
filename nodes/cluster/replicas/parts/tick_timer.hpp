// Decides when a replica wakes consensus for its heartbeats and elections.
#pragma once

#include "nodes/consensus/core.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace touchline::cluster {

/// A tick that the replica has to send to itself.
struct planned_tick {
  std::chrono::milliseconds delay;
  uint64_t number = 0;
};

/// One tick counts at a time, and an earlier one replaces it.
class tick_timer {
public:
  explicit tick_timer(uint64_t heartbeat_ms) : heartbeat_ms_{heartbeat_ms} {}

  /// Returns nothing if the tick that is under way arrives by `timeout_ms`.
  std::optional<planned_tick> plan(uint64_t timeout_ms, bool leads, uint64_t now_ms);

  /// A tick has arrived. Returns false if another one has replaced it.
  bool take(uint64_t number);

  /// The replica stops, so no longer relies on the tick that is under way.
  void abandon() { due_ms_ = 0; }

private:
  const uint64_t heartbeat_ms_;
  uint64_t number_ = 0;
  uint64_t due_ms_ = 0;
};

/// How many voters stand for election before this one if the leader is lost; nothing if it would
/// not stand. The order differs between partitions.
std::optional<size_t> election_rank(const consensus::core& core, uint32_t partition);

} // namespace touchline::cluster
