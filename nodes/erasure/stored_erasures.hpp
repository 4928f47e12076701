// The erasures that a store lists, and applying them to a store that no node is running on.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "storage/store.hpp"

#include <cstdint>
#include <span>
#include <vector>

namespace touchline::nodes {

/// Every erasure that was ever ordered, with its present stage, oldest first.
storage::result<std::vector<Erasure>> read_erasures(const storage::store& from);

/// Removes the people from records, snapshots, tombstones and dead letters, and returns how many
/// entities changed. The store keeps its format and its positions. It does not delete
/// `Erasure::entities`, add to the store's list of erasures, or clean its logs and free pages.
storage::result<uint64_t> erase_in_store(storage::store& from, std::span<const Erasure> erasures);

} // namespace touchline::nodes
