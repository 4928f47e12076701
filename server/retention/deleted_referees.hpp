// Frees the matches that a deleted account was to referee.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/league/privacy/retention.hpp"
#include "nodes/access/league_access.hpp"

#include <string>

namespace touchline::server {

/// Removes the appointments of `Retention::deleted_accounts` to matches that are still to be
/// played, in the league and in those that are joined with it. Safe to repeat.
tl::expected<void, refusal> release_deleted_referees(nodes::league_access& access,
                                                     actors::client& client,
                                                     const std::string& pyramid,
                                                     const Retention& league);

} // namespace touchline::server
