// The errors with which the league's routes refuse access.
#pragma once

#include "messages/league/privacy/publication.hpp"
#include "messages/runtime/accounts.hpp"
#include "touchline/http_problem.hpp"

#include <optional>
#include <string_view>

namespace touchline::server {

/// The error for a league or season that was removed, which outsiders must not be able to tell from
/// one that never existed.
http_problem removed_league();

http_problem administrators_only();

/// Asks a visitor to sign in, and tells an account of another league that it has no access.
http_problem private_league(const Grant& who);

/// For a reader who does not belong to a suspended league, and so is not told the reason.
http_problem suspended_league(const Grant& who);

/// For the league's own accounts.
phrase no_changes_while_suspended(const std::string& reason);

/// Why an account may not read about an entity, or nothing if it may. `is_public`: see `may_read`.
std::optional<http_problem> check_reader(const Grant& who, std::string_view pyramid,
                                         const publication& rules, bool is_public);

} // namespace touchline::server
