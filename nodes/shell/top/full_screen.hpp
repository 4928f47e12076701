// The whole terminal, for a command that redraws it and reads single keys.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::shell {

struct key_press {
  enum class kind : uint8_t {
    character,
    enter,
    escape,
    backspace,
    up,
    down,
    left,
    right,
    page_up,
    page_down,
    home,
    /// The terminal was closed.
    hang_up,
    other,
  };

  kind what = kind::other;
  /// One byte of a character.
  char byte = 0;

  bool is(char x) const noexcept { return what == kind::character && byte == x; }
};

struct screen_size {
  size_t width = 0;
  size_t height = 0;

  bool operator==(const screen_size&) const = default;
};

/// Uses the terminal's alternate screen while it lives, and restores the terminal afterwards, also
/// when a signal ends the program. There can be only one at a time.
class full_screen {
public:
  /// Whether standard input and output are a terminal that can do this.
  static bool is_available();

  static screen_size size();

  full_screen();
  full_screen(const full_screen&) = delete;
  full_screen& operator=(const full_screen&) = delete;
  ~full_screen();

  /// The lines must fit the screen. Writes nothing if they are the same as last time.
  void draw(const std::vector<std::string>& lines);

  bool has_key() const;

  /// Nothing if no key was pressed in time. Ctrl-Z suspends the program within this call.
  std::optional<key_press> read_key(std::chrono::milliseconds timeout);

private:
  bool read_more(std::chrono::milliseconds timeout);
  key_press take_sequence();

  std::string input_;
  bool is_closed_ = false;
  std::string drawn_;
  screen_size drawn_size_;
};

} // namespace touchline::shell
