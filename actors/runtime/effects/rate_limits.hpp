// The times and sizes on which the parts of an effect's rate agree
// (docs/adr/0142-effect-rates.md).
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>

namespace touchline::actors {

inline constexpr std::chrono::milliseconds max_rate_period = std::chrono::days{366};

/// Permits are granted this far ahead, so that the time of a request does not reduce the rate.
inline constexpr int64_t permit_horizon_ms = 250;

/// A permit that has not been used this long after it was requested is void.
inline constexpr int64_t max_permit_validity_ms = 3'000;

/// The keys and the calls in one request for permits. Further ones go into the next request.
inline constexpr size_t max_keys_per_permit_request = 256;
inline constexpr size_t max_calls_per_permit_request = 4'096;

/// The permits and waiting keys of one effect that count at a time. Beyond that, calls wait.
inline constexpr size_t max_counted_permits = 4'000'000;

/// The entries of one effect's stored permits. Beyond that, the next leader waits for the oldest
/// permits to expire, because it no longer knows their keys.
inline constexpr size_t max_stored_permits = 50'000;

/// The time that an attempt may take to reach its service, on average.
constexpr int64_t arrival_allowance_ms(int64_t period_ms) {
  return std::min<int64_t>(period_ms / 8, 10'000);
}

/// The time that an attempt may take beyond that, if earlier ones have been quicker.
inline constexpr int64_t max_arrival_overrun_ms = 500;

/// The period, with a margin for rounding and for clocks that run at different speeds.
constexpr int64_t padded_period_ms(int64_t period_ms) {
  return period_ms + period_ms / 1'000 + 3;
}

/// How long a permit may count after its request has arrived.
constexpr int64_t permit_lifetime_ms(int64_t period_ms, int64_t valid_ms) {
  return valid_ms + arrival_allowance_ms(period_ms) + max_arrival_overrun_ms
         + padded_period_ms(period_ms);
}

/// A leader reserves this much more time than its permits need, so that it rarely has to write.
inline constexpr int64_t rate_lease_slack_ms = 1'000;

/// How long a leader grants nothing if it cannot know its predecessor's permits.
constexpr int64_t rate_takeover_ms(int64_t period_ms) {
  return permit_lifetime_ms(period_ms, max_permit_validity_ms) + rate_lease_slack_ms;
}

} // namespace touchline::actors
