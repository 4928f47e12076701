// Whether a league that signed up has been used, and closing it without losing a last change.
#pragma once

#include "touchline/entity_access.hpp"

#include <string>

namespace touchline::nodes {
class league_access;
} // namespace touchline::nodes

namespace touchline::server {

/// Whether anything is stored for the league besides what its sign-up created.
tl::expected<bool, refusal> is_league_used(const entity_access& access, entity_client& client,
                                           const std::string& pyramid);

/// A suspended league does not expire.
tl::expected<bool, refusal> is_league_suspended(entity_client& client, const std::string& pyramid);

/// Closes the league's key and returns true if the league is certainly unused. Otherwise leaves the
/// key open. Safe to repeat after a failure.
tl::expected<bool, refusal> close_unused_league(nodes::league_access& access, entity_client& client,
                                                const std::string& pyramid);

} // namespace touchline::server
