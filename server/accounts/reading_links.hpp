// Links for programs that know a URL and nothing else: calendars and spreadsheets that subscribe.
// Behind each is an account of its own that only reads, without a password: whoever made the link
// revokes it, and administrators see it among the accounts.
#pragma once

#include "messages/league/administration/own_account.hpp"
#include "messages/runtime/accounts.hpp"
#include "server/shared/gateway/league_query.hpp"

#include <cstddef>
#include <string>

namespace touchline::server {

/// The links that an account can have at the same time: to a league, and to single teams.
inline constexpr std::size_t max_links = 16;
inline constexpr std::size_t max_team_links = 256;

/// The caller's links to a league, by default to their own. Blocks.
tl::expected<Links, http_problem> list_links(const std::string& league, const league_query& query);

/// The routes that create and revoke links.
void add_link_routes(application& app);

} // namespace touchline::server
