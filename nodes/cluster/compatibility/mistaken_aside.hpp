// Release 0.2.0 takes the archive's tables for damage. It moves such data into the folder `aside`
// and starts with an empty store. See docs/operator/upgrade.md.
#pragma once

#include "storage/store.hpp"

#include <filesystem>

namespace touchline::cluster {

/// Whether a store has neither data nor a cluster.
bool has_never_joined(const storage::store& store);

/// Moves the data in `aside` back if they are sound, release 0.2.0 cannot read them, and the
/// directory holds only that release's empty store. Otherwise changes nothing. Nobody may have the
/// directory open.
storage::result<void> undo_mistaken_aside(const std::filesystem::path& directory);

} // namespace touchline::cluster
