// A cup's tables, ties and winner, for the command line and the shell.
#pragma once

#include "messages/league/competitions/cups.hpp"
#include "nodes/reports/report.hpp"

#include <string>

namespace touchline::server {

/// "Winner: France", with a line feed.
std::string winner_line(const Cup& cup);

/// "won by Ash", "Round 2 to be drawn", "Round 2 in progress" or "complete".
std::string cup_status(const Cup& cup);

/// One row for each match, bye and round that is still to be drawn. `stage` limits the rows to one
/// round, and is 0 for all.
reports::report bracket_report(const Cup& cup, uint32_t stage = 0);

/// That report with the groups' tables and the winner.
std::string cup_output_text(const Cup& cup);

/// `cup`, `winner`, `winner_key`, the other honours and `rounds`. Teams are given by name.
nlohmann::ordered_json cup_result_json(const Cup& cup);

/// One line for each match, with the winner of its tie, below a line of headings.
std::string cup_output_csv(const Cup& cup);

} // namespace touchline::server
