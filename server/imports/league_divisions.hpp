// Matches the competitions of a file to those that a league has.
#pragma once

#include "server/imports/imported_season.hpp"
#include "server/seasons/league_season.hpp"

namespace touchline::server {

/// The competitions of a league that the caller may import into.
struct league_divisions {
  League league{};
  /// The name of each team's division, by league::name_key().
  std::map<std::string, std::string> of_teams{};
};

/// Blocks.
tl::expected<league_divisions, refusal> read_league_divisions(
  entity_access& access, const std::string& pyramid, const import_permission& check_permission);

/// Sends each competition without a key of its own to the one that has its name, or most of its
/// teams. Asks about the others if the caller has named only the league.
void match_divisions(const league_divisions& known, std::span<imported_season> seasons,
                     league::interpretation& how);

/// Gives each competition that `is_elsewhere` a free key in the league.
void add_as_new_divisions(const league_divisions& known, std::span<imported_season> seasons,
                          const std::function<bool(const imported_season&)>& is_elsewhere,
                          league::interpretation& how);

} // namespace touchline::server
