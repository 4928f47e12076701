// The node's effect dispatcher keeps pending effects only in memory. After an election, a load or
// an erasure, entities have to report theirs again. This class knows which entities to ask.
#pragma once

#include "actors/runtime/effects/effect_changes.hpp"
#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/time/deadline_table.hpp"

#include <caf/message.hpp>

#include <optional>
#include <unordered_set>

namespace touchline::actors {

/// The entities of one partition that have effects, and those that have yet to report them.
class effect_reports {
public:
  explicit effect_reports(const partition_scope& scope) : scope_{scope} {}

  /// The store says that the entity has pending effects.
  void note_stored(const std::string& address);

  /// The entity has reported these changes, and they are committed.
  void note_committed(const std::string& address, const effect_changes& changes);

  /// Has the entity report its effects again, if it can have any.
  void refresh(const std::string& address);

  /// Searches the store once for entities with standing effects. After a storage error, the next
  /// call searches again.
  void find_standing_effects();

  /// The next request for a report. It is repeated after a pause until the entity has reported.
  std::optional<caf::message> take_request();

  /// Whether every entity has reported.
  bool is_complete() const noexcept { return unreported_.empty(); }

private:
  partition_scope scope_;
  std::unordered_set<std::string> callers_;
  deadline_table unreported_;
  bool has_found_standing_ = false;
};

} // namespace touchline::actors
