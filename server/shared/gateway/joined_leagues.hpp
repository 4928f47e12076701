// Finds out which leagues are joined with an account's own, and extends its rights to them.
#pragma once

#include "messages/league/privacy/account_rights.hpp"
#include "nodes/front/accounts/gatekeeper.hpp"
#include "nodes/front/views/lookup_cache.hpp"

namespace touchline::server {

/// Calls `done` at once or later, on any thread. If a league cannot be read, the account has no
/// rights there for the moment. Refuses an official whose teams have all left the league.
void extend_grant(front::lookup_cache& cache, Grant stored, front::grant_callback done);

/// The same for an account that belongs to a league. Blocks.
tl::expected<Grant, http_problem> wait_for_extended_grant(front::lookup_cache& cache, Grant stored);

} // namespace touchline::server
