// Shows how far a season is: a bar on a terminal, plain lines otherwise.
#pragma once

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <string>

namespace touchline::server {

/// Writes progress to a stream. Belongs to one thread.
class progress {
public:
  /// `out` is standard error in the program; nullptr for silence.
  explicit progress(std::FILE* out);

  /// A season of `total` matches begins, `done` of which are recorded already.
  void begin(std::string title, uint32_t total, uint32_t done);

  /// One more match was played.
  void advance(const std::string& match);

  /// Prints a line in place of the bar, which the next match draws again below it.
  void note(const std::string& line) const;

  /// The season is over, or was broken off.
  void end();

private:
  void draw_bar(const std::string& match);
  void print_line();

  std::FILE* out_;
  bool terminal_;
  std::string title_;
  uint32_t total_ = 0;
  uint32_t done_ = 0;
  uint32_t printed_ = 0;
  std::optional<std::chrono::steady_clock::time_point> drawn_at_;
};

} // namespace touchline::server
