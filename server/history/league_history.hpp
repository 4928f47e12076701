// The history of a whole league's season, as its administrators read it.
#pragma once

#include "messages/league/administration/history.pb.h"
#include "messages/league/administration/leagues.pb.h"
#include "messages/runtime/error.hpp"
#include "server/history/history_reader.hpp"

#include <tl/expected.hpp>

#include <cstddef>

namespace touchline::nodes {

/// Entries on a page: at most, and when the request does not say.
inline constexpr std::size_t max_league_history_entries = 200;
inline constexpr std::size_t usual_league_history_entries = 100;

/// One page. Matches, decisions and the calendar are those of the request's season. Teams, players,
/// money, accounts and settings belong to no season, and all of their changes are listed.
tl::expected<LeagueHistory, refusal> read_league_history(history_reader& reader,
                                                         const League& league,
                                                         const HistoryRequest& request);

} // namespace touchline::nodes
