// How many teams a division and a league can have. The team manager and the check of an import both
// use these rules.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/administration/league_size.hpp"
#include "touchline/entity.hpp"

#include <cstddef>
#include <optional>
#include <string>

namespace touchline::actors {

/// Teams that a division has at the same time: as many as a fixture list can be made for.
inline constexpr int max_league_teams = 64;
/// Teams that a league remembers, former ones included.
inline constexpr int max_known_teams = 50'000;
/// Alternative names of one team.
inline constexpr int max_aliases = 32;

/// The most teams that a league can have at the revision of `head`.
size_t team_limit(const header& head);

/// Each says why `added` more cannot join the `present` ones, if so.
std::optional<phrase> check_division_room(const std::string& division, size_t present,
                                          size_t added);
std::optional<phrase> check_league_room(size_t present, size_t added, size_t limit);
std::optional<phrase> check_alias_room(const std::string& team_name, size_t present, size_t added);

/// The answer to league.size.
LeagueSize league_size(const TeamManagerState& state, const LeagueSizeGet& question, size_t limit);

/// The answer to league.neighbours.
Neighbours league_neighbours(const TeamManagerState& now, const NeighbourList& message);

} // namespace touchline::actors
