#include "actors/runtime/time/timer_queue.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

timer_queue::time_point timer_queue::add(time_point now, time_point due, caf::action action,
                                         duration period) {
  const auto slack = std::clamp((due - now) / slack_divisor, duration::zero(), max_slack);
  const auto latest = std::min(due, time_point::max() - slack) + slack;
  timers_.emplace(due, timer{std::move(action), period, latest});
  return latest;
}

timer_queue::duration timer_queue::delay_to_fire_within(duration limit) {
  return std::max(limit - max_slack, limit / (slack_divisor + 1) * slack_divisor);
}

timer_queue::time_point timer_queue::next_wake() const {
  auto wake = time_point::max();
  for (auto at = timers_.begin(); at != timers_.end() && at->first < wake; ++at)
    wake = std::min(wake, at->second.latest);
  return wake;
}

std::vector<timer_queue::timer> timer_queue::take_due(time_point now) {
  std::vector<timer> out;
  const auto sweeps = timers_.size() >= sweep_size_;
  for (auto at = timers_.begin(); at != timers_.end() && (sweeps || at->first <= now);)
    if (at->first <= now || at->second.action.disposed())
      out.push_back(std::move(timers_.extract(at++).mapped()));
    else
      ++at;
  if (sweeps)
    sweep_size_ = std::max(min_sweep_size, 2 * timers_.size());
  return out;
}

} // namespace touchline::actors
