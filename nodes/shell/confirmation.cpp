#include "nodes/shell/confirmation.hpp"

#include "nodes/shell/session.hpp"

#include <iostream>

#include <termios.h>
#include <unistd.h>

namespace touchline::shell {

namespace {

/// Ctrl-C and the end of input count as no.
bool ask_yes_or_no(const std::string& question) {
  // Text that was typed or pasted before the question is not an answer to it.
  ::tcflush(STDIN_FILENO, TCIFLUSH);
  std::cout << question << " [y/N] " << std::flush;
  std::string line;
  for (char c = 0; ::read(STDIN_FILENO, &c, 1) == 1 && c != '\n';)
    line += c;
  return line == "y" || line == "Y" || line == "yes";
}

} // namespace

tl::expected<void, std::string> confirm(const session& with, const invocation& how,
                                        const std::string& command, const std::string& question) {
  if (with.options().yes || how.has("--yes"))
    return {};
  if (!with.options().interactive)
    return tl::unexpected{command + " needs confirmation. Add --yes to run it without a terminal. ("
                          + question + ')'};
  if (ask_yes_or_no(question))
    return {};
  return tl::unexpected{std::string{"Cancelled. Nothing was changed."}};
}

} // namespace touchline::shell
