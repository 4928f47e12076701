// Tries the commands of a plan on a copy of the league's state, so that a refusal changes nothing.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "nodes/access/league_access.hpp"
#include "server/imports/import_plan.hpp"

#include <span>

namespace touchline::nodes {

/// The state of a season, which must exist. Blocks.
tl::expected<actors::FixtureManagerState, refusal> read_season_state(league_access& access,
                                                                     const std::string& league,
                                                                     const std::string& season);

/// Why the fixture manager would refuse the plan's opening, if so. Else `season` is what it
/// becomes.
std::optional<refusal> rehearse_opening(const season_update& plan,
                                        actors::FixtureManagerState& season);

/// Refuses plans that would add a team of another division of `pyramid`, which must exist. Blocks.
std::optional<refusal> rehearse_teams(league_access& access, const std::string& pyramid,
                                      std::span<const season_update* const> plans);

} // namespace touchline::nodes
