// Makes the system's clocks show another time, to find handlers that read them.
#pragma once

#include <chrono>

namespace touchline::simulated {

/// While it exists, the clocks of the calling thread are off by `shift`. Monotonic clocks only move
/// forward. Code in shared libraries is not affected.
class shifted_clocks {
public:
  explicit shifted_clocks(std::chrono::nanoseconds shift);
  shifted_clocks(const shifted_clocks&) = delete;
  shifted_clocks& operator=(const shifted_clocks&) = delete;
  ~shifted_clocks();
};

} // namespace touchline::simulated
