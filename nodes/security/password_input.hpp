// Reads passwords from a person or a pipe, never from an argument.
#pragma once

#include <tl/expected.hpp>

#include <string>

namespace touchline::nodes {

/// Whether standard input is a terminal, with a person at it.
bool input_is_terminal();

/// Reads one line from standard input: on a terminal after a prompt on standard error and without
/// echo, else as it comes. Interrupted by a signal, it puts the terminal right before the signal
/// takes effect. One sentence when there is no line, or one of more than 1,024 bytes.
tl::expected<std::string, std::string> read_password(const std::string& prompt);

/// Removes a file's byte-order mark and carriage return, which nobody could type in a browser.
std::string without_file_marks(std::string line);

/// Calls `attempt` with the password in a line. If that fails, it tries the line with its marks,
/// which are part of a password that version 0.3.0 set from the same file.
template <class Attempt>
auto try_password(const std::string& line, Attempt attempt) {
  const auto password = without_file_marks(line);
  auto result = attempt(password);
  if (!result && password != line)
    if (auto with_marks = attempt(line))
      return with_marks;
  return result;
}

/// Reads a password that is to be set: on a terminal twice, as nobody sees what is typed.
tl::expected<std::string, std::string> read_new_password(const std::string& prompt);

/// Reads a code for the second sign-in factor like a password. Empty if there is none.
std::string read_sign_in_code();

} // namespace touchline::nodes
