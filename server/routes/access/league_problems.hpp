// The errors with which the league's routes refuse access.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "nodes/front/http/problem.hpp"

namespace touchline::front {

/// The error for a league or season that was removed, which outsiders must not be able to tell from
/// one that never existed.
problem removed_league();

problem administrators_only();

/// Asks a visitor to sign in, and tells an account of another league that it has no access.
problem private_league(const Grant& who);

} // namespace touchline::front
