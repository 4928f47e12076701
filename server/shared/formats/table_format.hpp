// A league table for people and for programs.
#pragma once

#include "messages/league/competitions/tables.hpp"
#include "messages/league/values.hpp"
#include "text/output_format.hpp"

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

namespace touchline::server {

/// One table or several, ending with a line feed. `text` is a table as a newspaper prints it,
/// `json` the object that the README describes ("seasons" around several), `csv` has a line of
/// headings, and a season column when several.
std::string format_tables(const std::vector<LeagueTable>& tables, output_format format);

/// The headings, rows and notes of a table as text, without its title.
std::string rows_text(const LeagueTable& table);

/// The JSON object of a table.
nlohmann::ordered_json table_json(const LeagueTable& table);

/// The position of a row: "1", or "1=" when the team is tied with another and the season has a
/// result.
std::string place_text(const LeagueTable& table, const Standing& row);

/// The lines under a table, for people: whose points were taken and why, what told teams apart that
/// have the same points and goal difference, and what the league decided.
std::string table_notes(const LeagueTable& table);

/// The CSV headings of a table's row, and the row, without a line feed.
std::string csv_headings();
std::string csv_row(const Standing& row);

} // namespace touchline::server
