// An operator's `compact`: archives all records, cuts the logs and shrinks the data files.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <map>
#include <string>

namespace touchline::nodes {

/// A step that a change of leader interrupts is started again, up to this many times in all.
inline constexpr int max_compaction_attempts = 10;

struct compacted_node {
  /// Of the data file; 0 if the node did not say.
  uint64_t bytes_before = 0;
  uint64_t bytes_after = 0;
  /// The first thing that went wrong; empty if nothing did.
  std::string error;
};

struct compaction_report {
  std::map<uint32_t, compacted_node> nodes;
  /// False until the upgrade to store format 7 is finished.
  bool has_archived = true;

  /// A line for each node that has an error; empty if none has.
  std::string errors() const;
  /// A line for each node whose sizes are known, and advice.
  std::string text() const;
  nlohmann::json json() const;
};

/// Compacts every node and waits until all have finished. `who` is for the audit log. If the wait
/// is stopped, the nodes finish the step that they are at.
tl::expected<compaction_report, refusal> compact_nodes(league_access& access,
                                                       const cluster::Credential& who = {});

/// For a command that has written much: compacts its data directory if the node runs in this
/// process and much can be gained. Returns lines for people.
std::string compact_after_bulk_writes(league_access& access);

} // namespace touchline::nodes
