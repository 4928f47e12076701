// Keeps a gateway's views up to date from the partitions' logs. See docs/adr/0101-views.md.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/views/view_status.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {
class Record;
class view_reader;
} // namespace touchline

namespace touchline::nodes {
struct view_place;
} // namespace touchline::nodes

namespace touchline::front {

/// A reader that has waited this long for a view is refused with UNAVAILABLE.
inline constexpr int64_t view_timeout_ms = 8'000;
/// How often the logs are read while no reader asks for it.
inline constexpr int64_t view_poll_ms = 250;

/// How current the views must be for a reader.
struct view_freshness {
  /// It sees every command that was acknowledged at least this long before it was created.
  int64_t max_age_ms = 0;
  /// If there are any, that holds only for these entities' partitions, and others need no leader.
  std::vector<std::string> addresses = {};
  int64_t timeout_ms = view_timeout_ms;
};

/// One thread follows the logs and marks changed entities. A reader updates the marked entities
/// that it needs on its own thread, and a second thread updates the rest. Thread safe.
class view_keeper {
public:
  /// Is told that rows of a view's group may have changed; all of them if the group is empty. It is
  /// called before a reader can rely on the change, and must be quick and not read views.
  using observer = std::function<void(std::string_view name, std::string_view group)>;

  /// The same for each record of some kinds, after the views have noted it. The record is null if
  /// it cannot be parsed. The address is empty if records may have been missed, as at the start.
  /// A record may be a digest of several, with few fields: see `TailQuery.digests`.
  using watcher = std::function<void(const std::string& address, const Record* record)>;

  /// `access` must outlive it. Without a `place`, the rows are held in memory.
  view_keeper(nodes::league_access& access, std::shared_ptr<const nodes::view_place> place);
  view_keeper(const view_keeper&) = delete;
  view_keeper& operator=(const view_keeper&) = delete;
  ~view_keeper();

  /// Call these before `start`.
  void observe(observer added);
  void watch(std::vector<std::string> kinds, watcher added);

  void start();

  /// Refuses the readers that wait and all later ones, and saves the rows.
  void close();

  /// A reader for one request and one thread. Creating it does not block.
  std::unique_ptr<view_reader> reader(view_freshness wanted = {});

  /// The observers know of every change to an entity that was acknowledged before this time of
  /// `actors::system_clock().steady_ms()`. It is 0 at first. Does not block.
  int64_t confirmed_ms(const std::string& address) const;

  std::vector<nodes::view_status> status() const;

  void show_metrics(caf::actor_system& system) const;

private:
  class implementation;

  std::unique_ptr<implementation> implementation_;
};

} // namespace touchline::front
