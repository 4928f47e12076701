// Links for programs that know a URL and nothing else: calendars and spreadsheets that subscribe.
// Behind each is an account of its own that only reads, without a password: whoever made the link
// revokes it, and administrators see it among the accounts.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/security/identity_key.hpp"
#include "server/routes/access/publications.hpp"

#include <cstddef>
#include <cstdint>
#include <string>

namespace touchline::front {

/// The links that an account can have at the same time: to a league, and to single teams.
inline constexpr std::size_t max_links = 16;
inline constexpr std::size_t max_team_links = 256;

/// What the routes of links need of the gateway.
struct link_services {
  const nodes::identity_key& key;
  actors::client& client;
  publications& records;
  /// The revision that the cluster uses.
  uint32_t revision;
};

/// Answers /v1/links for the holder of a token: GET lists their links of a league, the parameter
/// `league`; POST makes one and gives its key; DELETE of /v1/links/{link} revokes one. Waits for
/// the identity context.
http_response answer_links(const http_request& request, const std::string& link,
                           const Grant& holder, const link_services& services);

} // namespace touchline::front
