#include "nodes/cluster/replicas/parts/tick_timer.hpp"

#include "actors/runtime/time/timer_queue.hpp"

#include <algorithm>
#include <vector>

namespace touchline::cluster {

std::optional<planned_tick> tick_timer::plan(uint64_t timeout_ms, bool leads, uint64_t now_ms) {
  auto at = timeout_ms;
  // All leaders on a node tick at the same multiples of the interval, so their heartbeats share a
  // message. The core wants one after half an interval of silence, which is always due by then.
  if (leads && at % heartbeat_ms_ != 0)
    at = std::max(at, at - at % heartbeat_ms_ + heartbeat_ms_);
  if (due_ms_ > now_ms && due_ms_ <= at)
    return std::nullopt;
  due_ms_ = std::max(at, now_ms + 1);
  std::chrono::milliseconds delay{due_ms_ - now_ms};
  // An election timer must not be late: the other follower's request for a vote would wake this
  // node, both would stand at once, and the vote would be split.
  if (!leads)
    delay = std::chrono::floor<std::chrono::milliseconds>(
      actors::timer_queue::delay_to_fire_within(delay));
  return planned_tick{std::max(delay, std::chrono::milliseconds{1}), ++number_};
}

bool tick_timer::take(uint64_t number) {
  if (number != number_)
    return false;
  due_ms_ = 0;
  return true;
}

std::optional<size_t> election_rank(const consensus::core& core, uint32_t partition) {
  if (core.leader() == 0)
    return std::nullopt;
  std::vector<consensus::server_id> voters;
  for (const auto& server : core.members().servers)
    if (server.role == consensus::server_role::voter && server.id != core.leader())
      voters.push_back(server.id);
  const auto at = std::ranges::find(voters, core.id());
  if (at == voters.end())
    return std::nullopt;
  return (static_cast<size_t>(at - voters.begin()) + partition) % voters.size();
}

} // namespace touchline::cluster
