// The named timers of one entity. Records change them, and snapshots keep them.
//
// The partition knows one deadline for each entity and delivers it as a command whose id is made
// of that time. Timers that are due together get successive deadlines, because releases before
// 0.5.0 ignore an id that has been used.
#pragma once

#include "messages/runtime/record.pb.h"
#include "touchline/entity.hpp"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>

namespace touchline::actors {

/// A delay that can be added to a time; nothing for `no_timeout`, or over 1,000 years.
inline std::optional<int64_t> finite_delay_ms(std::chrono::milliseconds delay) {
  if (delay > std::chrono::years{1'000})
    return std::nullopt;
  return std::max<int64_t>(delay.count(), 0);
}

/// The mark is kept in `delay_ms`, because release 0.4.0 reports a new field as unreadable. That
/// release treats every timer as irreversible, and ends a marked delay at its latest time.
void mark_irreversible(Timer& timer);
bool is_irreversible(const Timer& timer);

/// The length of a delay that began while the clock was in doubt.
int64_t delay_of(const Timer& timer);

/// When a timer fires by the time that ordinary timers follow; 0 for an irreversible one. Every
/// timer also fires once its `due_ms` has certainly been reached.
int64_t plausible_due_ms(const Timer& timer);

class timer_table {
public:
  void apply(const Record& record);
  void load(const EntitySnapshot& snapshot);
  void save(EntitySnapshot& snapshot) const;

  bool contains(const std::string& name) const { return timers_.contains(name); }

  /// Null if there is no timer of this name.
  const Timer* find(const std::string& name) const;

  /// When the next timer fires, in milliseconds since 1970; 0 if there is none.
  int64_t deadline_ms() const;

  /// The earliest timer that is due at a time, of which only `earliest_ms` is certain. Of two with
  /// the same time, the first by name.
  std::optional<std::string> due_at(int64_t time_ms, int64_t earliest_ms = INT64_MAX) const;

  /// The first `plausible_due_ms` and the first `due_ms`; 0 for none.
  std::pair<int64_t, int64_t> next_times() const;

  /// The later time at which a timer is really due, if it was started while the clock was in doubt
  /// and the later time has turned out to be right.
  std::optional<int64_t> postponement(const std::string& name, int64_t now_ms) const;

  /// Refuses changes that would exceed a limit. The timer `fired` no longer counts.
  std::optional<refusal> check(std::span<const timer_change> changes,
                               const std::optional<std::string>& fired) const;

private:
  using by_name = std::map<std::string, Timer>;

  by_name::const_iterator earliest() const;

  by_name timers_;
  int64_t used_ms_ = 0;
};

} // namespace touchline::actors
