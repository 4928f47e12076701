// The rule for time, for a clock that can be wrong. All times are milliseconds since 1970.
//
// A node doubts its clock after a jump or an outage, and keeps serving. Work that cannot be undone
// waits for a time that has certainly been reached. After the clock is corrected, a stored time can
// lie in the future, and must not be waited for. See docs/operator/clock.md.
#pragma once

#include <cstdint>

namespace touchline {

/// Clocks that differ by no more than this agree.
inline constexpr int64_t clock_tolerance_ms = 60'000;

/// How far a clock may be from the true time. All are 0 while it is trusted.
struct clock_doubt {
  int64_t ahead_ms = 0;
  int64_t behind_ms = 0;
  /// The part of `ahead_ms` that a plausible outage explains.
  int64_t outage_ms = 0;

  constexpr bool is_doubted() const noexcept { return ahead_ms != 0 || behind_ms != 0; }
};

/// What a clock shows at one instant.
struct clock_reading {
  int64_t now_ms = 0;
  clock_doubt doubt;

  /// The time that has certainly been reached.
  int64_t earliest_ms() const noexcept { return now_ms - doubt.ahead_ms; }

  /// The time that ordinary timers follow.
  int64_t plausible_ms() const noexcept { return earliest_ms() + doubt.outage_ms; }

  /// The time that has certainly not been passed.
  int64_t latest_ms() const noexcept { return now_ms + doubt.behind_ms; }
};

/// Whether the stored time of a past event lies in the future, so that one of the two clock
/// readings is wrong.
constexpr bool is_future_dated(int64_t happened_ms, int64_t now_ms) noexcept {
  return happened_ms - now_ms > clock_tolerance_ms;
}

/// Whether work that is safe to do early is due. It is also due if `due_ms` is further ahead than
/// the longest delay that is ever set, because a wrong clock must have set it.
constexpr bool is_due_or_misdated(int64_t due_ms, int64_t now_ms,
                                  int64_t longest_delay_ms) noexcept {
  return due_ms <= now_ms || is_future_dated(due_ms - longest_delay_ms, now_ms);
}

} // namespace touchline
