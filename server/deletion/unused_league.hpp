// Whether a league that signed up has been used.
#pragma once

#include "touchline/entity_access.hpp"

#include <string>

namespace touchline::server {

/// Whether anything is stored for the league besides what its sign-up created.
tl::expected<bool, refusal> is_league_used(const entity_access& access, entity_client& client,
                                           const std::string& pyramid);

/// A suspended league does not expire.
tl::expected<bool, refusal> is_league_suspended(entity_client& client, const std::string& pyramid);

/// Whether the league has an entity that its sign-up did not create.
tl::expected<bool, refusal> has_own_entities(const entity_access& access, entity_client& client,
                                             const std::string& pyramid);

} // namespace touchline::server
