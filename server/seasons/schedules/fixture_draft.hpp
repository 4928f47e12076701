// Drafts one division's fixture list from written scheduling rules. Nothing is stored.
#pragma once

#include "messages/league/matches/fixture_draft.hpp"
#include "server/shared/gateway/league_query.hpp"

namespace touchline::server {

/// How long a search may take at most, about, in seconds.
inline constexpr uint64_t max_draft_seconds = 10;

/// Lets whatever else the machine does go before the calling thread, for good.
void lower_search_priority();

/// The list, what of the wishes it does not meet, and what would have to give. A season that has a
/// list already keeps it as far as it can.
query_result<Wishes> draft_fixture_list(const Wishes& asked, const league_query& query);

} // namespace touchline::server
