// The time seam: nothing below the edge of a node asks the system for the time.
#pragma once

#include "touchline/time.hpp"

#include <cstdint>

namespace touchline::actors {

/// Where time comes from. Thread safe.
class clock {
public:
  clock() = default;
  clock(const clock&) = delete;
  clock& operator=(const clock&) = delete;
  virtual ~clock() = default;

  /// Milliseconds since 1970, for the stamps of commands from outside.
  virtual int64_t now_ms() const = 0;

  /// Milliseconds of a clock that never goes back, for intervals.
  virtual int64_t steady_ms() const = 0;

  /// The time, and how wrong it may be. Only a node's clock (node_clock.hpp) has doubts. Work that
  /// cannot be undone is due by `read().earliest_ms()`, never by `now_ms()`.
  virtual clock_reading read() const { return {now_ms(), {}}; }

  /// How wrong the time in a message's header may be. `is_new`: the message has just been stamped.
  virtual clock_doubt doubt_about(int64_t /*time_ms*/, bool /*is_new*/) const { return {}; }

  /// The time of a new command that its sender has dated `sent_ms`. Only a node's clock changes it.
  virtual int64_t command_time_ms(int64_t sent_ms) const { return sent_ms; }
};

/// The system's own clocks.
const clock& system_clock();

} // namespace touchline::actors
