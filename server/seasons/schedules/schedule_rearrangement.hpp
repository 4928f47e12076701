// Finds new dates for matches of a league's divisions. Nothing is stored.
#pragma once

#include "league/scheduling/league_plan.hpp"
#include "messages/league/matches/schedules.hpp"
#include "messages/runtime/error.hpp"
#include "server/seasons/schedules/intended_changes.hpp"

#include <tl/expected.hpp>

#include <set>
#include <string>

namespace touchline::server {

/// `season` is the one that the request names, as read_league_season gives it. `today` is in the
/// league's time zone; no match gets an earlier date. The change has no divisions when nothing
/// moves. `intended` is the preview of the request's `changes` and `draw`.
/// Matches of the `fixed` competitions move only if the request names them.
tl::expected<Rearrangement, refusal> rearrange_schedule(LeagueSeason season,
                                                        const RearrangeRequest& asked,
                                                        scheduling::date today,
                                                        const intended_changes& intended = {},
                                                        const std::set<std::string>& fixed = {});

} // namespace touchline::server
