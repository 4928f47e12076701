// Who decided what about a season, when and why: for GET /v1/leagues/{league}/seasons/{season}/
// history.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/http_message.hpp"
#include "server/history/history_reader.hpp"

#include <cstddef>
#include <string>

namespace touchline::front {

/// Entries on a page at most, and when nobody says how many; and how many matches of one decision
/// an entry shows.
inline constexpr std::size_t max_history_entries = 200;
inline constexpr std::size_t max_history_fixtures = 4;

/// `{"entries":[…],"next":…}`, the newest first: what came from outside, with each match as it was
/// before and as it is after. The parameters are `after`, the position to go on from, and `limit`.
/// FORBIDDEN to who does not see everything of the league.
http_response season_history(const http_request& request, const Grant& holder,
                             const std::string& league, const std::string& season,
                             nodes::history_reader& reader);

} // namespace touchline::front
