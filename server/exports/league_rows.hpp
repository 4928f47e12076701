// Tables and fixtures as rows of cells, which the exports share.
#pragma once

#include "league/files/formats/workbook.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"

#include <map>
#include <string>
#include <vector>

namespace touchline::server {

/// Column headings and the rows below them.
struct sheet {
  std::vector<league::sheet_column> columns;
  std::vector<std::vector<std::string>> rows;
};

/// One row for each team.
sheet table_sheet(const LeagueTable& table);

/// One row for each fixture, or only for those with a result.
sheet fixture_sheet(const FixtureList& list, bool played_only, bool with_postponed_from = true);

/// The teams' names by their keys.
std::map<std::string, std::string> team_names_of(const FixtureList& list);

/// The state in lower case, such as "postponed".
std::string fixture_state_name(FixtureState state);

/// What an import needs beside the matches, as JSON: the teams, the rules, and a cup's format and
/// draws.
std::string rules_cell(const FixtureList& list);

/// The name of the ruling in a match's score. Empty if it has none.
std::string ruling_cell(const Fixture& x);

/// The number of a cup match's round. Empty in a division, and if the bracket does not need the
/// match any more.
std::string cup_round_of(const Fixture& match);

} // namespace touchline::server
