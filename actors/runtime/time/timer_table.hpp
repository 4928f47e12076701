// The named timers of one entity. Records change them, and snapshots keep them.
//
// The partition knows one deadline for each entity and delivers it as a command whose id is made
// of that time. An id takes effect once, so each timer needs a time of its own: the next deadline
// is always later than the last one that was used.
#pragma once

#include "messages/runtime/record.pb.h"
#include "touchline/entity.hpp"

#include <map>
#include <optional>
#include <span>
#include <string>

namespace touchline::actors {

/// A delay that can be added to a time; nothing for `no_timeout`, or over 1,000 years.
inline std::optional<int64_t> finite_delay_ms(std::chrono::milliseconds delay) {
  if (delay > std::chrono::years{1'000})
    return std::nullopt;
  return std::max<int64_t>(delay.count(), 0);
}

class timer_table {
public:
  void apply(const Record& record);
  void load(const EntitySnapshot& snapshot);
  void save(EntitySnapshot& snapshot) const;

  bool contains(const std::string& name) const { return timers_.contains(name); }

  /// When the next timer fires, in milliseconds since 1970; 0 if there is none.
  int64_t deadline_ms() const;

  /// The earliest timer that is due at a time. Of two with the same time, the first by name.
  std::optional<std::string> due_at(int64_t time_ms) const;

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
