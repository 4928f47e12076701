// Tables and fixtures as rows of cells, which the exports share.
#pragma once

#include "league/files/workbook.hpp"
#include "messages/fixtures.hpp"
#include "messages/tables.hpp"

#include <map>
#include <string>
#include <vector>

namespace touchline::front {

/// Column headings and the rows below them.
struct sheet {
  std::vector<league::sheet_column> columns;
  std::vector<std::vector<std::string>> rows;
};

/// For people: "home_goals" is "Home goals", and teams have names, no keys.
sheet for_people(sheet x);

/// One row for each team.
sheet table_sheet(const LeagueTable& table);

/// One row for each fixture, or only for those with a result.
sheet fixture_sheet(const FixtureList& list, bool played_only);

/// The teams' names by their keys.
std::map<std::string, std::string> team_names_of(const FixtureList& list);

/// The state in lower case, such as "postponed".
std::string fixture_state_name(FixtureState state);

} // namespace touchline::front
