// Who changed what beside the matches: for GET /v1/leagues/{league}/seasons/{season}/changes.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/front/http/http_message.hpp"
#include "server/history/history_reader.hpp"

#include <cstddef>
#include <string>

namespace touchline::front {

/// Changes on a page.
inline constexpr std::size_t max_league_changes = 200;

/// `{"changes":[…],"next":…,"complete":…}`, the newest first; the parameter `after` is the `next`
/// of the page before. FORBIDDEN to who does not see everything of the league. Waits for the store.
http_response list_changes(const http_request& request, const Grant& holder,
                           const std::string& league, const std::string& season,
                           nodes::league_access& access, nodes::history_reader& reader);

} // namespace touchline::front
