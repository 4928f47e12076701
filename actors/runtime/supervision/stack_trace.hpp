// Stack traces that are captured in a signal handler and described later.
#pragma once

#include <array>
#include <cstddef>
#include <string>

namespace touchline::actors {

/// The innermost frames of a thread. It can be copied as bytes from a forked child.
struct stack_trace {
  static constexpr std::size_t max_frames = 48;

  std::array<void*, max_frames> frames = {};
  int size = 0;

  /// Safe in a signal handler once it has been called outside of one. `skipped` frames of the
  /// caller are left out.
  void capture(int skipped) noexcept;

  /// Writes the frames to standard error as offsets. Safe in a signal handler.
  void write_offsets() const noexcept;

  /// One line for each frame, with its function, and its file and line if the program has debug
  /// information. Each line starts with a line break.
  std::string text() const;
};

} // namespace touchline::actors
