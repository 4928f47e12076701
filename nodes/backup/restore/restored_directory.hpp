// A new data directory with a league in it: everything is built and checked beside its place, and
// takes it in one step.
#pragma once

#include "nodes/backup/erasure/erasure_list.hpp"
#include "nodes/backup/restore/league_rebuild.hpp"
#include "nodes/security/identity_key.hpp"
#include "storage/encryption/encryption_key.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Whose directory it becomes.
struct directory_request {
  std::filesystem::path directory;
  /// The current key encrypts the directory, and the temporary stores.
  storage::store_keys storage_keys = {};
  std::uint32_t node = 1;
  std::uint32_t partitions = 1;
  /// What the league signs with; nothing for the key that is in the directory already, or else a
  /// new one.
  std::optional<identity_key> key = {};
  /// Go on although `tenant_rules::problems` finds something.
  bool accept_problems = false;
  /// The erasures that the directory lists as complete. The records must be free of these people.
  erasure_list erasures = {};
  /// Those of them whose entities may still exist in the records.
  erasure_list applied = {};
  /// Changes the records before they are checked, and returns notes for the operator.
  std::function<tl::expected<std::vector<std::string>, std::string>(storage::store&)> amend = {};
};

struct restored_league {
  rebuilt_league league;
  /// What does not add up, one sentence each.
  std::vector<std::string> problems;
  /// Not empty if root could not give the directory to the owner of its parent.
  std::string warning;
  /// There was nothing to restore. The tombstones of a tenant that is wanted do not count.
  bool is_empty = false;
  /// Those of `amend`.
  std::vector<std::string> notes = {};
};

/// One sentence when a directory cannot become that of a restored league: it has data.
tl::expected<void, std::string> check_vacant(const std::filesystem::path& directory);

/// Builds a league in a directory that has no data. One sentence why not, and then there is
/// nothing: it has data, the records are damaged, the disk is full. There is nothing either when
/// the result `is_empty`, and when `tenant_rules::problems` found `problems` that are not accepted.
tl::expected<restored_league, std::string> restore_directory(league_records& from,
                                                             const rebuild_request& what,
                                                             const directory_request& where);

} // namespace touchline::nodes
