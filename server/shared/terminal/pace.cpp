#include "server/shared/terminal/pace.hpp"

#include <algorithm>
#include <chrono>
#include <thread>

namespace touchline::server {

void pace::begin() noexcept {
  began_ = std::chrono::steady_clock::now();
}

void pace::wait(uint32_t played, const std::function<bool()>& stop) {
  using clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds step{100};
  constexpr std::chrono::seconds most_made_up{1};
  if (!is_bounded())
    return;
  const auto due
    = began_ + std::chrono::milliseconds{static_cast<int64_t>(1000.0 * played / per_second_)};
  began_ += std::max<clock::duration>(clock::now() - due - most_made_up, {});
  for (auto now = clock::now(); now < due && !stop(); now = clock::now())
    std::this_thread::sleep_for(std::min<clock::duration>(due - now, step));
}

} // namespace touchline::server
