// The clock for what a person watches in a terminal.
#pragma once

#include <chrono>
#include <cstdint>

namespace touchline::server {

inline int64_t steady_time_ms() noexcept {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

} // namespace touchline::server
