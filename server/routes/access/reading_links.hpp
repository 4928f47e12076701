// Links for programs that know a URL and nothing else: calendars and spreadsheets that subscribe.
// Behind each is an account of its own that only reads, without a password: whoever made the link
// revokes it, and administrators see it among the accounts.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/front/accounts/gatekeeper.hpp"
#include "nodes/front/client/guarded_client.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/security/identity_key.hpp"
#include "server/routes/access/publications.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::front {

/// Links that an account has at the same time.
inline constexpr std::size_t max_links = 16;

/// What a key reads: calendars only, or everything that visitors of a public league see.
enum class link_scope { calendars, league };

/// Whether `text` is a key that was issued here for this scope or a wider one. It may be revoked.
bool has_scope(const nodes::identity_key& key, std::string_view text, link_scope needed);

/// Tells whose key it is and what he may do now; UNAUTHENTICATED when it was revoked, or when its
/// maker's account was suspended or handed on. Asks each time. `done` is called at once or later,
/// on any thread.
void check_link(guarded_client& client, publications& records, const nodes::identity_key& key,
                std::string_view text, grant_callback done);

/// Answers /v1/links for the holder of a token: GET lists his links of a pyramid, the parameter
/// `league`; POST makes one, with `name` and `league` in its body, and gives its key; DELETE of
/// /v1/links/{link} revokes one. Waits for the identity context.
http_response answer_links(const http_request& request, const std::string& link,
                           const Grant& holder, const nodes::identity_key& key,
                           actors::client& client, publications& records);

} // namespace touchline::front
