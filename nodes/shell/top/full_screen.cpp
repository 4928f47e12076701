#include "nodes/shell/top/full_screen.hpp"

#include "nodes/shell/terminal.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <iostream>
#include <string_view>
#include <utility>

#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

namespace touchline::shell {

namespace {

constexpr char escape_byte = '\033';
constexpr char ctrl_z_byte = '\032';
constexpr char delete_byte = '\177';

/// Switches to the alternate screen, hides the cursor and stops line wrapping; leaving undoes it.
constexpr std::string_view enter_screen = "\033[?1049h\033[?25l\033[?7l";
constexpr std::string_view leave_screen = "\033[?7h\033[?25h\033[?1049l";

constexpr std::array fatal_signals{SIGTERM, SIGHUP, SIGQUIT};

// NOLINTBEGIN(cppcoreguidelines-avoid-non-const-global-variables): a signal handler reads them.
termios settings_before{};
std::array<struct sigaction, fatal_signals.size()> handlers_before{};
// NOLINTEND(cppcoreguidelines-avoid-non-const-global-variables)

void take_terminal() {
  auto raw = settings_before;
  raw.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
  raw.c_cc[VMIN] = 1;
  raw.c_cc[VTIME] = 0;
  raw.c_cc[VSUSP] = _POSIX_VDISABLE;
  ::tcsetattr(STDIN_FILENO, TCSANOW, &raw);
  std::cout << enter_screen << std::flush;
}

/// Safe in a signal handler.
void release_terminal() {
  [[maybe_unused]] const auto written
    = ::write(STDOUT_FILENO, leave_screen.data(), leave_screen.size());
  ::tcsetattr(STDIN_FILENO, TCSANOW, &settings_before);
}

void restore_signal_handlers() {
  for (size_t i = 0; i < fatal_signals.size(); ++i)
    ::sigaction(fatal_signals[i], &handlers_before[i], nullptr);
}

void release_and_end(int signal) {
  release_terminal();
  restore_signal_handlers();
  static_cast<void>(std::raise(signal));
}

bool has_input(std::chrono::milliseconds timeout) {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return ::poll(&input, 1, static_cast<int>(timeout.count())) > 0;
}

/// `name` is what follows the escape byte and its `[` or `O`.
key_press::kind key_of_sequence(std::string_view name) {
  using enum key_press::kind;
  constexpr std::array<std::pair<std::string_view, key_press::kind>, 8> known{{{"A", up},
                                                                               {"B", down},
                                                                               {"C", right},
                                                                               {"D", left},
                                                                               {"5~", page_up},
                                                                               {"6~", page_down},
                                                                               {"H", home},
                                                                               {"1~", home}}};
  for (const auto& [sequence, key] : known)
    if (name == sequence)
      return key;
  return other;
}

} // namespace

bool full_screen::is_available() {
  return ::isatty(STDIN_FILENO) == 1 && has_cursor_control(STDOUT_FILENO);
}

screen_size full_screen::size() {
  constexpr size_t usual_height = 24;
  winsize size{};
  const auto is_known = ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_row > 0;
  return {window_width(STDOUT_FILENO).value_or(usual_width), is_known ? size.ws_row : usual_height};
}

full_screen::full_screen() {
  ::tcgetattr(STDIN_FILENO, &settings_before);
  struct sigaction action {};
  action.sa_handler = release_and_end;
  for (size_t i = 0; i < fatal_signals.size(); ++i) {
    ::sigaction(fatal_signals[i], nullptr, &handlers_before[i]);
    if (handlers_before[i].sa_handler == SIG_DFL)
      ::sigaction(fatal_signals[i], &action, nullptr);
  }
  take_terminal();
}

full_screen::~full_screen() {
  release_terminal();
  restore_signal_handlers();
}

void full_screen::draw(const std::vector<std::string>& lines) {
  // Each line is erased before it is written: afterwards, a full line would lose its last
  // character.
  std::string frame = "\033[H";
  for (const auto& line : lines)
    frame += (&line == &lines.front() ? "\033[2K" : "\n\033[2K") + line;
  if (frame == drawn_ && size() == drawn_size_)
    return;
  std::cout << frame << std::flush;
  drawn_ = std::move(frame);
  drawn_size_ = size();
}

bool full_screen::has_key() const {
  return !input_.empty() || has_input({});
}

bool full_screen::read_more(std::chrono::milliseconds timeout) {
  if (is_closed_ || !has_input(timeout))
    return false;
  // One at a time, so that what is typed after the last key is left for the shell.
  char byte = 0;
  const auto count = ::read(STDIN_FILENO, &byte, 1);
  is_closed_ = count == 0 || (count < 0 && errno != EINTR && errno != EAGAIN);
  if (count == 1)
    input_ += byte;
  return count == 1;
}

key_press full_screen::take_sequence() {
  // The bytes of one key arrive together. An escape byte alone is the Escape key.
  constexpr std::chrono::milliseconds next_byte{50};
  constexpr size_t longest = 16;
  if (!read_more(next_byte) || (input_ != "[" && input_ != "O"))
    return {key_press::kind::escape};
  while (input_.size() < longest && read_more(next_byte) && input_.back() < '@') {
  }
  return {key_of_sequence(std::exchange(input_, {}).substr(1))};
}

std::optional<key_press> full_screen::read_key(std::chrono::milliseconds timeout) {
  using enum key_press::kind;
  if (input_.empty() && !read_more(timeout))
    return is_closed_ ? std::optional{key_press{hang_up}} : std::nullopt;
  const auto byte = std::exchange(input_, {}).front();
  switch (byte) {
    case escape_byte:
      return take_sequence();
    case '\n':
    case '\r':
      return key_press{enter};
    case '\b':
    case delete_byte:
      return key_press{backspace};
    case ctrl_z_byte:
      release_terminal();
      static_cast<void>(std::raise(SIGTSTP));
      take_terminal();
      drawn_.clear();
      return std::nullopt;
    default:
      return key_press{static_cast<unsigned char>(byte) < ' ' ? other : character, byte};
  }
}

} // namespace touchline::shell
