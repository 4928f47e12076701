// Links for programs that know a URL and nothing else: calendars and spreadsheets that subscribe.
// Behind each is an account of its own that only reads, without a password: whoever made the link
// revokes it, and administrators see it among the accounts.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/league/administration/own_account.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/security/identity_key.hpp"
#include "server/shared/gateway/publications.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace touchline::server {

/// The links that an account can have at the same time: to a league, and to single teams.
inline constexpr std::size_t max_links = 16;
inline constexpr std::size_t max_team_links = 256;

/// What the routes of links need of the gateway.
struct link_services {
  const nodes::identity_key& key;
  actors::client& client;
  publications& records;
  /// The revision that the cluster uses; needed to create a link.
  uint32_t revision = 0;
};

/// The holder's links to a league, by default to their own. Blocks.
tl::expected<Links, front::problem> list_links(const std::string& league, const Grant& holder,
                                               const link_services& services);

/// POST /v1/links creates a link and returns its key; DELETE /v1/links/{link} revokes one. Blocks.
front::http_response answer_links(const front::http_request& request, const std::string& link,
                                  const Grant& holder, const link_services& services);

} // namespace touchline::server
