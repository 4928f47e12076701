// Reads everything that one account's home screen needs, from all competitions of its league.
#pragma once

#include "messages/league/matches/account_matches.hpp"
#include "messages/league/privacy/publication.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/view.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <string>

namespace touchline::server {

/// Gives what a league publishes about the entity at an address. May block.
using publication_lookup = std::function<publication(const std::string& address)>;

/// A referee sees the teams' whole squads until this many days after the match.
inline constexpr int referee_squad_days = 28;

/// Each part is checked and filtered as if `who` had sent its read message, except that a referee
/// sees all players of their own matches. Blocks.
tl::expected<AccountMatches, refusal> read_account_matches(entity_access& access,
                                                           view_reader& views, const Grant& who,
                                                           const AccountMatchesRequest& asked,
                                                           const publication_lookup& published,
                                                           int64_t now_ms);

/// Whether a match is still to be played, or was played on or after the date `since`.
bool is_open_or_recent(const FixtureList& list, const Fixture& match, const std::string& since);

} // namespace touchline::server
