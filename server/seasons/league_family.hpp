// The shell commands that read a league.
#pragma once

#include <vector>

namespace touchline::shell {
struct command;
} // namespace touchline::shell

namespace touchline::server {

/// leagues, table, fixtures, results, teams, team, squad, ledger.
std::vector<shell::command> league_family();

} // namespace touchline::server
