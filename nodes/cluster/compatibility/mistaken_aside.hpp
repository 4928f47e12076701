// Release 0.2.0 takes the archive's tables for damage. It moves such data into the folder `aside`
// and starts with an empty store. See docs/operator/upgrade.md.
//
// This can go when upgrades from 0.2.0 are no longer supported.
#pragma once

#include "storage/store.hpp"

#include <filesystem>

namespace touchline::cluster {

/// Moves the data in `aside` back if they are sound, release 0.2.0 cannot read them, and the
/// directory holds only that release's empty store. Otherwise changes nothing. Nobody may have the
/// directory open.
storage::result<void> undo_mistaken_aside(const std::filesystem::path& directory);

} // namespace touchline::cluster
