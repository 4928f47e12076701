// Keeps a gateway's share of the views up to date from the partitions' logs. See
// docs/adr/0101-views.md and docs/adr/0150-views-are-divided.md.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/views/view_requests.hpp"
#include "nodes/views/view_status.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace touchline {
class view_reader;
} // namespace touchline

namespace touchline::cluster {
class gateway_link;
class Reply;
class SlotRead;
} // namespace touchline::cluster

namespace touchline::nodes {
struct view_place;
} // namespace touchline::nodes

namespace touchline::front {

/// How often the logs are read while no reader asks for it.
inline constexpr int64_t view_poll_ms = 250;

/// One thread follows the logs and marks changed entities. A reader updates the marked entities
/// that it needs on its own thread, and a second thread updates the rest. Thread safe.
class view_keeper {
public:
  /// `access` must outlive it. Without a `place`, the rows are held in memory. With a node's
  /// actor system and its `link`, it divides the views with the cluster's other gateways.
  view_keeper(nodes::league_access& access, std::shared_ptr<const nodes::view_place> place,
              caf::actor_system* node = nullptr, const cluster::gateway_link* link = nullptr);
  view_keeper(const view_keeper&) = delete;
  view_keeper& operator=(const view_keeper&) = delete;
  ~view_keeper();

  /// Call these before `start`.
  void observe(std::string_view view, observed_groups groups, view_observer added);
  void watch(std::vector<std::string> kinds, record_watcher added,
             watched_records records = watched_records::all);

  void start();

  /// Refuses the readers that wait and all later ones, and saves the rows.
  void close();

  /// A reader for one request and one thread. Creating it does not block.
  std::unique_ptr<view_reader> reader(view_freshness wanted = {});

  /// Answers another gateway from this one's own rows. Blocks.
  cluster::Reply serve(const cluster::SlotRead& read);

  /// Waits until the observers know of every command that was acknowledged before the call. False
  /// if that fails or takes too long.
  bool catch_up(int64_t timeout_ms = view_timeout_ms);

  /// Whether this gateway builds a group at the moment. When it begins to, observers are told.
  bool holds(std::string_view view, std::string_view group) const;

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
