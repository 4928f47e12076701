// Makes the `deadline.passed` messages that tell a partition's entities that a timer is due.
#pragma once

#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/time/deadline_table.hpp"

#include <caf/message.hpp>

#include <optional>

namespace touchline::actors {

/// The committed deadlines of one partition.
class deadline_notifier {
public:
  /// One reading of the clock, shared by all the deadlines that are due together.
  struct round {
    clock_reading now;
    int64_t reached_ms = 0;
  };

  explicit deadline_notifier(const partition_scope& scope) : scope_{scope} {}

  /// See deadline_table.
  void set(const std::string& address, int64_t deadline_ms) { table_.set(address, deadline_ms); }
  void hold(const std::string& address, int64_t plausible_ms, int64_t earliest_ms) {
    table_.hold(address, plausible_ms, earliest_ms);
  }

  /// The partition has opened. Messages carry this time, so that entities can recognise an outage.
  void note_opened();

  round begin_round();

  /// The next message that is due. It is repeated after a pause until the entity moves its
  /// deadline.
  std::optional<caf::message> take_due(const round& current);

private:
  partition_scope scope_;
  deadline_table table_;
  /// When the partition opened: by the steady clock, and the latest time that this may have been.
  int64_t opened_steady_ms_ = 0;
  int64_t opened_ms_ = 0;
};

} // namespace touchline::actors
