// The part of a league's history that a competition secretary sees.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "server/history/league_history.hpp"

namespace touchline::server {

/// Lists the match work in the secretary's competitions, without IP addresses.
tl::expected<LeagueHistory, refusal> read_secretary_history(history_reader& reader,
                                                            const League& league,
                                                            const HistoryRequest& request,
                                                            const Grant& who);

} // namespace touchline::server
