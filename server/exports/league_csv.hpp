// Tables and fixtures as CSV.
#pragma once

#include "league/files/formats/csv_style.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"

#include <optional>
#include <string>

namespace touchline::server {

/// A table as CSV (RFC 4180), a row for each team, with the names of the columns first. With the
/// style of a country it is for people: with a mark of its encoding, headings as people write them
/// and names in the place of keys, so that a spreadsheet program there opens it right.
std::string table_csv(const LeagueTable& table, const std::optional<league::csv_style>& style = {});

/// Fixtures in the same way, all or only those that were played; without a result its columns are
/// empty.
std::string fixtures_csv(const FixtureList& list, bool played_only,
                         const std::optional<league::csv_style>& style = {},
                         bool with_postponed_from = true);

} // namespace touchline::server
