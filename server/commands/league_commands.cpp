#include "server/commands/league_commands.hpp"

namespace touchline {

void add_commands(application&) {}

} // namespace touchline
