// Refuses an import that would exceed a limit, before its first command is sent. The rules are
// those of the entities that would refuse the commands.
#pragma once

#include "server/imports/imported_season.hpp"
#include "touchline/entity_access.hpp"

#include <optional>
#include <span>

namespace touchline::server {

/// The limits of one season: its teams, matches, points adjustments and alternative names, and the
/// size of its commands. Its opening must also pass the fixture manager's other checks. Blocks.
std::optional<refusal> check_season_limits(entity_access& access, const season_update& plan,
                                           const known_season& known);

/// The limits that all seasons of a file count towards together: a league's divisions, cups and
/// teams, and the teams that are registered in a division. No team may be in two divisions. Blocks.
std::optional<refusal> check_league_limits(entity_access& access,
                                           std::span<const imported_season> seasons);

} // namespace touchline::server
