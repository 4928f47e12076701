// What a restore does for erasures besides changing records; see erased_records.hpp for that.
#pragma once

#include "nodes/backup/backup.pb.h"
#include "nodes/backup/erasure/erasure_list.hpp"

#include <cstdint>

namespace touchline::nodes {

/// The erasures that were not finished at `moment_ms`, in a series that ends with `newest`.
erasure_list erasures_after(const erasure_list& all, const BackupHead& newest,
                            std::int64_t moment_ms);

/// Deletes the `Erasure::entities` of `applied` from a rebuilt store, unless they were created
/// again later. Their records are left for archiving to erase.
storage::result<void> delete_erased_entities(storage::store& from, const erasure_list& applied);

/// Adds erasures to the list of a rebuilt store as complete, and completes those that it has.
storage::result<void> record_as_complete(storage::store& to, const erasure_list& erasures);

} // namespace touchline::nodes
