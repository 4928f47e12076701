// What readers, observers and watchers can ask of a gateway's `view_keeper`.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {
class Record;
} // namespace touchline

namespace touchline::front {

/// A reader that has waited this long for a view is refused with UNAVAILABLE.
inline constexpr int64_t view_timeout_ms = 8'000;

/// How current the views must be for a reader.
struct view_freshness {
  /// It sees every command that was acknowledged at least this long before it was created.
  int64_t max_age_ms = 0;
  /// If there are any, that holds only for these entities' partitions, and others need no leader.
  std::vector<std::string> addresses = {};
  int64_t timeout_ms = view_timeout_ms;
};

/// The groups of a view whose changes an observer is sure to hear of.
enum class observed_groups : uint8_t {
  /// See `view_keeper::holds`.
  held,
  /// In the others it hears of the records that pass the view's `changed_by`. Every gateway gets
  /// those, so they should be rare.
  all
};

/// The records that a watcher is sure to hear of. It may hear of more.
enum class watched_records : uint8_t {
  /// Every gateway gets them, so they should be rare.
  all,
  /// See `cluster::can_change_lookups`.
  for_lookups,
  /// Deletions and redactions.
  removals
};

/// Is told that rows of a view's group may have changed; all of them if the group is empty. It is
/// called before a reader can rely on the change, and must be quick and not read views.
using view_observer = std::function<void(std::string_view group)>;

/// The same for each record of some kinds, after the views have noted it. The record is null if
/// it cannot be parsed. The address is empty if records may have been missed, as at the start.
/// A record may be a digest of several, with few fields: see `TailQuery.digests`.
using record_watcher = std::function<void(const std::string& address, const Record* record)>;

} // namespace touchline::front
