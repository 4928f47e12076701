#include "nodes/cluster/replicas/apply_schedule.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

constexpr int64_t staggered_nodes = 3;
constexpr int64_t election_pause_ms = 300;

} // namespace

apply_schedule::apply_schedule(const replica_options& options, uint32_t partition,
                               uint32_t partitions, uint32_t node)
  : options_{options},
    turn_offset_ms_{options.apply_delay_ms * (partition * staggered_nodes + node % staggered_nodes)
                    / (partitions * staggered_nodes)},
    max_bytes_{std::min(options.apply_bytes, options.node_apply_bytes / partitions)} {}

void apply_schedule::note_entry(size_t bytes, int64_t now_ms) {
  if (now_ms - std::exchange(last_entry_ms_, now_ms) >= options_.burst_gap_ms)
    burst_bytes_ = 0;
  burst_bytes_ += bytes;
  bytes_ += bytes;
  ++entries_;
}

void apply_schedule::pause_for_elections(int64_t now_ms) {
  // A connection that keeps failing must not stop the turns.
  if (now_ms >= paused_until_ms_ + options_.apply_delay_ms)
    paused_until_ms_ = now_ms + election_pause_ms;
}

bool apply_schedule::is_in_burst(int64_t now_ms) const {
  return options_.burst_delay_ms > 0 && burst_bytes_ >= options_.burst_bytes
         && now_ms - last_entry_ms_ < options_.burst_gap_ms;
}

bool apply_schedule::is_due(int64_t now_ms) {
  if (!waiting_since_ms_) {
    waiting_since_ms_ = now_ms;
    turn_ = turn_at(now_ms);
  }
  if (options_.apply_delay_ms > 0 && (turn_at(now_ms) == turn_ || now_ms < paused_until_ms_))
    return bytes_ >= options_.apply_bytes;
  if (is_successor_ || !is_in_burst(now_ms) || !can_skip_turn(now_ms - *waiting_since_ms_))
    return true;
  turn_ = turn_at(now_ms);
  return false;
}

void apply_schedule::note_applied() {
  if (std::exchange(waiting_since_ms_, std::nullopt))
    entries_ = bytes_ = 0;
}

int64_t apply_schedule::turn_at(int64_t time_ms) const {
  return (time_ms + turn_offset_ms_) / std::max<int64_t>(options_.apply_delay_ms, 1);
}

/// Whether the limits still hold at the next turn, if entries keep arriving at this rate.
bool apply_schedule::can_skip_turn(int64_t waited_ms) const {
  const auto so_far = static_cast<uint64_t>(std::max<int64_t>(waited_ms, 1));
  const auto by_then = so_far + static_cast<uint64_t>(options_.apply_delay_ms);
  return waited_ms + options_.apply_delay_ms / 2 < options_.burst_delay_ms
         && entries_ * by_then <= options_.burst_entries * so_far
         && bytes_ * by_then <= max_bytes_ * so_far;
}

} // namespace touchline::cluster
