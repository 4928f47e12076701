// A cup's tables, ties and winner, as the command line prints them.
#pragma once

#include "messages/league/competitions/cups.hpp"

#include <nlohmann/json_fwd.hpp>

#include <string>

namespace touchline::nodes {

/// "Winner: France", with a line feed.
std::string winner_line(const Cup& cup);

/// The group tables and ties of each round that has been drawn, then the winner.
std::string cup_output_text(const Cup& cup);

/// `cup`, `winner`, `winner_key`, the other honours and `rounds`. Teams are given by name.
nlohmann::ordered_json cup_result_json(const Cup& cup);

/// One line for each match, with the winner of its tie, below a line of headings.
std::string cup_output_csv(const Cup& cup);

} // namespace touchline::nodes
