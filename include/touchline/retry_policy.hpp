// How long to wait before failed work is tried again.
#pragma once

#include <algorithm>
#include <cstdint>

namespace touchline {

/// Exponential backoff: the delay doubles with each failure in a row, up to a limit. It has no
/// state and no jitter, so `decide` may use it.
struct retry_policy {
  /// The delay after the first failure.
  int64_t first_delay_ms = 0;
  /// No delay is longer, not even the first.
  int64_t longest_delay_ms = 0;

  /// The delay after `failures` failures in a row; 0 counts as 1. Never negative, and never
  /// overflows.
  constexpr int64_t delay_ms(uint64_t failures) const noexcept {
    if (first_delay_ms <= 0 || longest_delay_ms <= 0)
      return 0;
    constexpr uint64_t max_shift = 63;
    const auto doublings = failures == 0 ? 0 : std::min(failures - 1, max_shift);
    return first_delay_ms > (longest_delay_ms >> doublings) ? longest_delay_ms
                                                            : first_delay_ms << doublings;
  }
};

} // namespace touchline
