// Batching without timers: work that waits until the event loop has nothing else to run.
#pragma once

#include <cstdint>
#include <functional>

namespace touchline::actors {

/// A stage runs after everything that the stage before it has caused.
enum class turn_stage : std::uint8_t {
  /// Leaders turn waiting records into log entries.
  propose,
  /// Connections send, and the writer is woken.
  output,
};

/// Calls `step` when no actor is ready to run, or when the turn has used its time slice. `step`
/// may run on any thread and must not block. Outside an event loop it is called at once.
void at_end_of_turn(turn_stage stage, std::function<void()> step);

} // namespace touchline::actors
