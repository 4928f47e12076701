// The approved and cancelled entries of a league, with how much of their fees is paid.
#pragma once

#include "messages/league/entries/entry_applications.hpp"
#include "server/shared/gateway/league_query.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// By form and team key, with the cancelled ones last.
tl::expected<std::vector<EnteredTeam>, refusal> read_entered_teams(const league_query& query,
                                                                   const std::string& pyramid);

} // namespace touchline::server
