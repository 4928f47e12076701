// Finds and stores the entries of a league's teams. A large league keeps an index in its state, so
// that the cost does not grow with the number of teams.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"

#include <string>
#include <vector>

namespace touchline::actors {

/// Teams that release 0.2 allows in a league. It would not update an index, so only a larger league
/// has one, and a league cannot be larger until the upgrade is finished.
inline constexpr int max_unindexed_teams = 4'096;

/// Null if the league has no team with this key, or with this name.
const TeamEntry* find_team(const TeamManagerState& state, const std::string& key);
const TeamEntry* find_team_named(const TeamManagerState& state, const std::string& name);

/// The present and former teams that are registered under a competition's key, oldest first.
std::vector<const TeamEntry*> teams_under(const TeamManagerState& state, const std::string& key);

/// The teams whose ground has exactly this name, oldest first.
std::vector<const TeamEntry*> teams_at(const TeamManagerState& state, const std::string& ground);

/// Replaces the entry of the team with this key, or adds it.
void store_team(const std::string& key, TeamEntry entry, TeamManagerState& state);

} // namespace touchline::actors
