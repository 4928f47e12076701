// Keeps a tenant from losing its last administrator when an account is deleted.
#pragma once

#include "messages/runtime/accounts.hpp"
#include "messages/runtime/error.hpp"
#include "storage/store.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// Refuses the deletion of the only administrator of a tenant who can sign in. `caller` has the
/// permission to delete the account, and is empty for the local operator. It may read all accounts
/// of the tenant.
std::optional<refusal> check_last_administrator(const storage::store& from, const Grant& caller,
                                                const std::string& account);

} // namespace touchline::nodes
