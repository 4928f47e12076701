// The timers of an event loop.
#pragma once

#include <caf/action.hpp>
#include <caf/actor_clock.hpp>

#include <chrono>
#include <cstddef>
#include <map>
#include <vector>

namespace touchline::actors {

/// A timer never fires early. It may fire late by an eighth of its delay, at most 10 ms, so that
/// timers share wake-ups. Not thread safe.
class timer_queue {
public:
  using time_point = caf::actor_clock::time_point;
  using duration = caf::actor_clock::duration_type;

  struct timer {
    caf::action action;
    /// Zero if it fires once.
    duration period{};
    time_point latest;
  };

  /// Returns the latest time at which the timer must fire.
  time_point add(time_point now, time_point due, caf::action action, duration period);

  /// The delay to ask for if a timer must not fire later than after `limit`. It may then fire
  /// before the limit, and its owner sets another for the rest.
  static duration delay_to_fire_within(duration limit);

  /// When the owner must wake up; `time_point::max()` without timers.
  time_point next_wake() const;

  /// Removes the timers that are due, in order. It also removes cancelled ones whenever the queue
  /// has doubled, because destroying a timer may call back into the owner.
  std::vector<timer> take_due(time_point now);

  std::size_t size() const noexcept { return timers_.size(); }

private:
  static constexpr int slack_divisor = 8;
  static constexpr duration max_slack = std::chrono::milliseconds{10};
  static constexpr std::size_t min_sweep_size = 1'024;

  std::multimap<time_point, timer> timers_;
  std::size_t sweep_size_ = min_sweep_size;
};

} // namespace touchline::actors
