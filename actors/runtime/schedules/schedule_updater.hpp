// Decides when a partition sends this program's schedules to the entity that runs them: after an
// election, at the end of an upgrade, and when the clock has been set back. The update is also
// repeated every hour, because nobody waits for its answer.
#pragma once

#include "actors/runtime/partitions/partition_scope.hpp"

#include <caf/message.hpp>

#include <optional>

namespace touchline::actors {

class schedule_updater {
public:
  explicit schedule_updater(const partition_scope& scope) : scope_{scope} {}

  /// The update to deliver now, if one is due and the entity is in this partition.
  std::optional<caf::message> take_update();

private:
  partition_scope scope_;
  int64_t due_ms_ = 0;
  /// Whether the last update was made during an upgrade.
  bool was_upgrading_ = false;
};

} // namespace touchline::actors
