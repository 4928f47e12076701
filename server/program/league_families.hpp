// The league's commands of the admin shell.
#pragma once

#include "nodes/shell/command.hpp"

#include <vector>

namespace touchline::server {

/// leagues, table, fixtures, results, teams, team, squad, ledger.
std::vector<shell::command> league_family();

/// cups, cup.
std::vector<shell::command> cup_family();

/// cup create, cup draw.
std::vector<shell::command> cup_action_family();

/// fixtures draft, season simulate, season replay.
std::vector<shell::command> season_family();

/// Makes the runtime's `history` also show the minute book of a league.
void add_minute_book(shell::command& history);

} // namespace touchline::server
