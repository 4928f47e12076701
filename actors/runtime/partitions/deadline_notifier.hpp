// Makes the `deadline.passed` messages that tell a partition's entities that a timer is due.
#pragma once

#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/time/deadline_table.hpp"

#include <caf/message.hpp>

#include <optional>
#include <set>
#include <string>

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
  void set(const std::string& address, int64_t deadline_ms);
  void hold(const std::string& address, int64_t plausible_ms, int64_t earliest_ms);

  /// The address after which the stored deadlines have yet to be read. Nothing once all are read.
  const std::optional<std::string>& unread_after() const noexcept { return unread_after_; }

  /// Adds a stored deadline, unless the entity has changed it since the partition opened.
  void restore(const std::string& address, int64_t deadline_ms);

  /// Moves `unread_after` forward.
  void note_read(std::optional<std::string> last);

  /// The partition has opened. Messages carry this time, so that entities can recognise an outage.
  void note_opened();

  round begin_round();

  /// The next message that is due. It is repeated after a pause until the entity moves its
  /// deadline.
  std::optional<caf::message> take_due(const round& current);

  /// For how long the next message has been due. Nothing if none is due.
  std::optional<int64_t> overdue_ms(const round& current) const {
    return table_.overdue_ms(current.reached_ms);
  }

private:
  void note_change(const std::string& address);

  partition_scope scope_;
  deadline_table table_;
  std::optional<std::string> unread_after_{std::in_place};
  /// Entities whose unread rows may be outdated, because the store lags behind the log.
  std::set<std::string> changed_;
  /// When the partition opened: by the steady clock, and the latest time that this may have been.
  int64_t opened_steady_ms_ = 0;
  int64_t opened_ms_ = 0;
};

} // namespace touchline::actors
