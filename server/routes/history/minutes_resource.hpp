// The minute book of a season, for /v1/leagues/{league}/seasons/{season}/minutes.
#pragma once

#include "messages/league/privacy/publication.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/http_message.hpp"
#include "server/history/history_reader.hpp"

#include <string>

namespace touchline::front {

/// Answers with the newest entries; of `match`, `team` and from `after` when the query says so.
/// Who caused them is told to those alone who may see everything in the pyramid. Waits for the
/// store.
http_response list_minutes(const http_request& request, const std::string& league,
                           const std::string& season, const Grant& holder, const publication& rules,
                           nodes::history_reader& reader);

} // namespace touchline::front
