// The history of a whole league's season, as its administrators read it.
#pragma once

#include "messages/league/administration/history.pb.h"
#include "messages/league/administration/leagues.pb.h"
#include "messages/runtime/error.hpp"
#include "server/history/history_reader.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <functional>
#include <string>

namespace touchline::server {

/// Entries on a page: at most, and when the request does not say.
inline constexpr std::size_t max_league_history_entries = 200;
inline constexpr std::size_t usual_league_history_entries = 100;

/// Limits a history to some kinds of entry in some competitions. Empty for no limit.
using history_scope = std::function<bool(HistoryEntry::Kind, const std::string& competition)>;

/// One page. Matches, decisions and the calendar are those of the request's season. Teams, players,
/// money, accounts and settings belong to no season, and all of their changes are listed.
tl::expected<LeagueHistory, refusal> read_league_history(history_reader& reader,
                                                         const League& league,
                                                         const HistoryRequest& request,
                                                         const history_scope& scope = {});

} // namespace touchline::server
