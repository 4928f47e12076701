// The league's commands of the admin shell.
#pragma once

#include "nodes/shell/command.hpp"

#include <vector>

namespace touchline::shell {

/// leagues, table, fixtures, results, teams, team, squad, ledger.
std::vector<command> league_family();

/// cups, cup.
std::vector<command> cup_family();

/// cup create, cup draw.
std::vector<command> cup_action_family();

/// fixtures draft, season simulate, season replay.
std::vector<command> season_family();

/// Makes the runtime's `history` also show the minute book of a league.
void add_minute_book(command& history);

} // namespace touchline::shell
