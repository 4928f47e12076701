// Keeps matches from being played faster than people want to watch.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>

namespace touchline::server {

/// The range of the option --pace, in matches per second.
inline constexpr double slowest_pace = 0.001;
inline constexpr double fastest_pace = 1e9;

/// A bound on matches per second. Belongs to one thread.
class pace {
public:
  /// `per_second`: at most so many matches; 0 for as fast as it goes.
  explicit pace(double per_second) noexcept : per_second_{per_second} {}

  /// Whether matches have to wait at all.
  bool is_bounded() const noexcept { return per_second_ > 0; }

  /// Counts from now on.
  void begin() noexcept;

  /// Waits until match `played`, from 0, may be played, or until `stop` says that nobody wants to
  /// wait any more: it is asked several times a second. At most a second of lost time is made up,
  /// so that no burst of matches follows an outage.
  void wait(uint32_t played, const std::function<bool()>& stop);

private:
  double per_second_;
  std::chrono::steady_clock::time_point began_;
};

} // namespace touchline::server
