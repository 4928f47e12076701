// Reads a whole league: its divisions, and one season of all of them with clubs and grounds.
#pragma once

#include "messages/runtime/error.hpp"
#include "messages/schedules.hpp"
#include "nodes/access/league_access.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::nodes {

/// The league that a tenant belongs to, following `joined_to`. Divisions that pyramid.update has
/// not described are added from the store. It has no divisions if there is no such league. Blocks.
tl::expected<League, refusal> read_league(league_access& access, const std::string& pyramid);

/// One season of that league, with its clashes. Blocks.
tl::expected<LeagueSeason, refusal> read_league_season(league_access& access,
                                                       const std::string& pyramid,
                                                       const std::string& season);

} // namespace touchline::nodes
