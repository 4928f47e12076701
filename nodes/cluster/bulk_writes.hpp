// How a node runs inside a command that writes much, such as a long simulation. Nobody else reads
// its store or waits for its disk. See docs/adr/0125-fewer-pages-written.md.
#pragma once

#include "actors/runtime/options.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"

#include <cstdint>
#include <filesystem>

namespace touchline::nodes {

/// The length of the journal that the directory has until the command ends.
inline constexpr uint64_t bulk_journal_bytes = uint64_t{16} << 20;

/// False if the records may need that space themselves.
bool has_room_for_bulk_journal(const std::filesystem::path& directory);

/// Applies entries late, and cuts them from the log as soon as they are applied.
cluster::replica_options bulk_replica_options();

/// Unloads and archives idle entities early, in large steps, and takes fewer snapshots of others.
actors::runtime_options bulk_runtime_options(actors::runtime_options configured);

} // namespace touchline::nodes
