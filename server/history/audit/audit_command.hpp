// touchline audit: checks that teams, players and money add up, and fails if they do not.
#pragma once

#include "server/shared/terminal/command_setup.hpp"

namespace touchline::server {

void add_audit_command(CLI::App& app, nodes::arguments& args, command_action& chosen);

} // namespace touchline::server
