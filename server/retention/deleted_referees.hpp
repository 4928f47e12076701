// Frees the matches that a deleted account was to referee.
#pragma once

#include "messages/league/privacy/retention.hpp"
#include "touchline/entity_access.hpp"

#include <string>

namespace touchline::server {

/// Removes the appointments of `Retention::deleted_accounts` to matches that are still to be
/// played, in the league and in those that are joined with it. Safe to repeat.
tl::expected<void, refusal> release_deleted_referees(stored_entities from, entity_client& client,
                                                     const std::string& pyramid,
                                                     const Retention& league);

} // namespace touchline::server
