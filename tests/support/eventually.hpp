// Waiting for what has no end of its own that a test could wait for.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <thread>

namespace touchline::testing {

/// How long the tests wait for anything before they fail: far longer than it takes, so that a busy
/// machine fails none of them.
inline constexpr std::chrono::seconds test_patience{60};

/// Looks again and again until it is true; false when that took longer than the patience.
[[nodiscard]] inline bool eventually(const std::function<bool()>& is_true,
                                     std::chrono::milliseconds patience = test_patience) {
  // Soon at first, and then less often: to look may take a process of its own.
  constexpr std::chrono::milliseconds longest_pause{100};
  std::chrono::milliseconds pause{5};
  auto deadline = std::chrono::steady_clock::now() + patience;
  while (!is_true()) {
    if (std::chrono::steady_clock::now() > deadline)
      return false;
    std::this_thread::sleep_for(pause);
    pause = std::min(2 * pause, longest_pause);
  }
  return true;
}

} // namespace touchline::testing
