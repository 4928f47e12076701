#include "server/shell/league_shell.hpp"

namespace touchline {

void add_shell_commands(application&) {}

} // namespace touchline
