// Builds a league from its records, as it was at a moment: everything else follows from them.
#pragma once

#include "nodes/backup/restore/league_records.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// What is wanted of a league.
struct rebuild_request {
  /// What was handled later is left out: milliseconds since 1970.
  std::int64_t until_ms = std::numeric_limits<std::int64_t>::max();
  /// Addresses of what is built; empty for everything.
  std::function<bool(std::string_view address)> wanted = {};
  /// Asked often; ends it.
  std::function<bool()> stop = [] { return false; };
};

/// What was built.
struct rebuilt_league {
  std::uint64_t entities = 0;
  std::uint64_t records = 0;
  /// Records that were left out because what caused them is not there: nobody has heard of them.
  std::uint64_t without_cause = 0;
  /// Entities that have a tombstone and no later record.
  std::uint64_t deleted = 0;
  /// Entities that were deleted later, before a backup could copy their last records.
  std::uint64_t incomplete = 0;
  /// When the last record was handled.
  std::int64_t newest_ms = 0;
};

/// Puts a league into `to`, which has none of it. `notes` is empty, too, and of no use afterwards:
/// what does not fit into memory is there. One sentence when a record is damaged or unknown to this
/// program, or a disk is full.
///
/// The result is consistent: no message was handled that was not sent, and what was sent and not
/// handled is sent again when the league goes on. Deleted entities stay deleted; the rows that a
/// tombstone hides are left for archiving to erase.
tl::expected<rebuilt_league, std::string> rebuild_league(league_records& from,
                                                         const rebuild_request& what,
                                                         storage::store& to, storage::store& notes);

} // namespace touchline::nodes
