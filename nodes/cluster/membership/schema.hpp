// The fields of everything that an application stores or sends. The cluster map and backups keep
// them, so that a program that would misread the data is refused. See
// docs/adr/0096-snapshot-versions.md.
#pragma once

#include "messages/runtime/revision_pair.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::cluster {

/// How a program's fields differ from the stored ones, in one clause each.
struct schema_changes {
  /// The program would misread stored data.
  std::vector<std::string> breaking;
  /// Renamed and removed fields, which change the HTTP API but not the stored data.
  std::vector<std::string> notable;
};

/// The types of this program, with the fields that `in_use` has.
Schema schema_at(revision_pair in_use);

/// The newest runtime revision whose messages `ClusterMap.schema` has, or once had.
uint32_t runtime_revision_of_schema(std::string_view stored);

schema_changes compare_schemas(const Schema& stored, const Schema& own);

/// `own`, with the fields that only `stored` has marked as removed, so that their numbers are not
/// used again.
Schema merge_schemas(const Schema& stored, Schema own);

/// Compares this program with `ClusterMap.schema`. Releases before 0.4.0 leave that empty, which
/// differs from nothing.
schema_changes compare_with_stored_schema(std::string_view stored);

/// The messages, fields and enum values of this program that are refused while a cluster uses
/// `in_use`, each as "the message bank.deposit" or "bank.Deposit.memo".
struct refused_parts {
  /// `stored`, which is `ClusterMap.schema`, has them, so they work before the upgrade.
  std::vector<std::string> existing;
  std::vector<std::string> added;
};
refused_parts parts_refused_at(revision_pair in_use, std::string_view stored);

/// The refusal of a program with breaking changes. `holder` is "the cluster" or a backup.
std::string breaking_changes_text(const schema_changes& changes, std::string_view holder);

/// Puts this program's fields at `in_use` into the map, if every node runs this version. True if
/// that has changed the map. It does not raise the map's version.
bool update_schema(ClusterMap& map, revision_pair in_use);

} // namespace touchline::cluster
