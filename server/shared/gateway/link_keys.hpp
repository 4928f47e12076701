// The keys of read-only links: how they are made, and whether they still work.
#pragma once

#include "messages/league/privacy/account_rights.hpp"
#include "messages/runtime/accounts.hpp"
#include "server/shared/gateway/league_services.hpp"
#include "touchline/http_problem.hpp"
#include "touchline/signing.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace touchline::server {

enum class link_scope : uint8_t {
  calendars,
  /// Everything that visitors of a public league see, which includes the calendars.
  league,
  /// One team's fixtures at /v1/team-link. No other scope includes it.
  team
};

/// The key for a link's account. It holds the number of the account's invitation, so that a new one
/// ends it, and its maker, without whose rights it has none.
std::string link_key(const signing_key& key, link_scope scope, const std::string& maker,
                     const AccountDetails& link);

/// Whether `text` is a key that was issued here for this scope or a wider one. It may be revoked.
bool has_scope(const signing_key& key, std::string_view text, link_scope needed);

/// The refusal of a link that no longer works. It names nobody.
http_problem revoked_link();

/// The accounts behind a key that works.
struct checked_link {
  AccountDetails maker;
  AccountDetails link;
};

/// UNAUTHENTICATED if the key is not for this scope or was revoked, or if its maker's account was
/// suspended or handed on. Asks each time. `done` is called at once or later, on any thread.
void check_link(league_services& services, std::string_view text, link_scope needed,
                const std::function<void(tl::expected<checked_link, http_problem>)>& done);

/// Whether an account may give out a link to a team: as its official or an administrator.
bool may_share_team(const Grant& who, const team_place& place);

} // namespace touchline::server
