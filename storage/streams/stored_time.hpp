// Times from files, which can have any value.
#pragma once

#include <algorithm>
#include <cstdint>

namespace touchline::storage {

/// Millions of years, but small enough that sums of a few times cannot overflow.
inline constexpr std::int64_t max_stored_time_ms = std::int64_t{1} << 58;

/// A time or duration that is safe to calculate with.
constexpr std::int64_t bounded_time(std::int64_t time_ms) noexcept {
  return std::clamp(time_ms, -max_stored_time_ms, max_stored_time_ms);
}

} // namespace touchline::storage
