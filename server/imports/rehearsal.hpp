// Tries the commands of a plan on a copy of the league's state, so that a refusal changes nothing.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/team_manager/team_manager.pb.h"
#include "server/imports/import_plan.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

/// The state of a league's teams, and that of a season. Empty if there is none. Both block.
tl::expected<actors::TeamManagerState, refusal> read_team_manager(entity_access& access,
                                                                  const std::string& pyramid);
tl::expected<actors::FixtureManagerState, refusal> read_season_state(entity_access& access,
                                                                     const std::string& league,
                                                                     const std::string& season);

/// Why the fixture manager would refuse the plan's opening, if so. Else `season` is what it
/// becomes.
std::optional<refusal> rehearse_opening(const season_update& plan,
                                        actors::FixtureManagerState& season);

/// Refuses a plan that would add a team of another division.
std::optional<refusal> rehearse_teams(const season_update& plan,
                                      const actors::TeamManagerState& league);

} // namespace touchline::server
