// A cup's rounds, ties and groups for the shell.
#pragma once

#include "messages/league/competitions/cups.hpp"
#include "nodes/shell/report.hpp"

#include <string>

namespace touchline::shell {

/// "won by Ash", "Round 2 to be drawn", "Round 2 in progress" or "complete".
std::string cup_status(const Cup& cup);

/// One row for each match, bye and round that is still to be drawn. `stage` limits the rows to one
/// round, and is 0 for all.
report cup_report(const Cup& cup, uint32_t stage = 0);

} // namespace touchline::shell
