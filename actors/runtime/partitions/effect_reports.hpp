// The node's effect dispatcher keeps pending effects only in memory. After an election, a load or
// an erasure, entities have to report theirs again. This class knows which entities to ask.
#pragma once

#include "actors/runtime/effects/effect_changes.hpp"
#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/time/deadline_table.hpp"

#include <caf/message.hpp>

#include <optional>
#include <set>
#include <string>
#include <vector>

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

  /// Searches the next page of the store for entities with standing effects. True if it should be
  /// called again soon. After a storage error, the next call reads the same page again.
  bool find_standing_effects();

  /// The next request for a report. It is repeated after a pause until the entity has reported.
  std::optional<caf::message> take_request();

  /// Whether `take_request` would return one.
  bool has_request() const { return unreported_.overdue_ms(scope_.time.steady_ms()).has_value(); }

  /// Whether no search is under way, and every entity that was found has reported.
  bool is_complete() const noexcept { return unreported_.empty() && unsearched_.empty(); }

private:
  partition_scope scope_;
  std::set<std::string> callers_;
  deadline_table unreported_;
  bool has_begun_search_ = false;
  /// The kinds with standing effects that remain, and how far the last of them has been searched.
  std::vector<std::string> unsearched_;
  std::string searched_to_;
};

} // namespace touchline::actors
