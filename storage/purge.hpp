// Removes overwritten and erased data from a store's files. See docs/adr/0073-purging.md.
#pragma once

#include "storage/lmdb/lmdb_store.hpp"

#include <functional>

namespace touchline::storage {

/// Scrubs the logs and compacts the data file. Afterwards the files hold nothing that was
/// overwritten or erased before the call. The store stays in use. Ends early with `closed` if
/// `stop` says so.
result<void> purge(lmdb_store& store, const std::function<bool()>& stop = {});

} // namespace touchline::storage
