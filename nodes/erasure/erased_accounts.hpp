// The accounts of erased people, whose user names are replaced by pseudonyms.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "nodes/erasure/stored_tenant.hpp"

#include <span>
#include <string>
#include <vector>

namespace touchline::nodes {

/// A finished erasure names accounts by their pseudonyms. This adds their user names to its ids
/// and entities, where a store from before the erasure still has them.
storage::result<void> add_user_names(const storage::store& from, std::span<Erasure> erasures);

/// The steps that give deleted accounts their pseudonyms, in the order of the members.
struct renaming_plan {
  /// Writes the tombstones of the pseudonyms.
  std::vector<EntityRedact> first;
  /// For every entity of the tenant and of no tenant, and lastly for the queue of erasures.
  EntityRedact renames;
  /// Removes the tombstones of the user names, before the queue forgets them.
  std::vector<EntityRedact> last;
};

/// For erasures of one tenant. A user name stays if another entity's key contains it.
storage::result<renaming_plan> plan_renaming(const storage::store& from,
                                             std::span<const Erasure> erasures);

/// The entities that can refer to a tenant's accounts, except the queue of erasures.
storage::result<tenant_entities> entities_with_accounts(const storage::store& from,
                                                        const std::string& tenant);

} // namespace touchline::nodes
