// A data directory that begins with a league: of a new cluster, which other nodes can join.
#pragma once

#include "nodes/security/identity_key.hpp"
#include "storage/store.hpp"

#include <cstdint>

namespace touchline::cluster {

/// Makes a store that has the content of a league, and no node, the first node of a new cluster. It
/// has no name yet: the node takes it from its configuration, or is alone.
storage::result<void> found_directory(storage::store& store, std::uint32_t node,
                                      std::uint32_t partitions, const nodes::identity_key& key);

} // namespace touchline::cluster
