#include "server/shared/terminal/pace.hpp"
#include "server/shared/terminal/steady_time.hpp"

#include <algorithm>
#include <chrono>
#include <thread>

namespace touchline::server {

void pace::begin() noexcept {
  began_ms_ = steady_time_ms();
}

void pace::wait(uint32_t played, const std::function<bool()>& stop) {
  constexpr int64_t step_ms = 100;
  constexpr int64_t most_made_up_ms = 1'000;
  if (!is_bounded())
    return;
  auto due_ms = began_ms_ + static_cast<int64_t>(1000.0 * played / per_second_);
  began_ms_ += std::max<int64_t>(steady_time_ms() - due_ms - most_made_up_ms, 0);
  for (auto now = steady_time_ms(); now < due_ms && !stop(); now = steady_time_ms())
    std::this_thread::sleep_for(std::chrono::milliseconds{std::min(due_ms - now, step_ms)});
}

} // namespace touchline::server
