// Extends the feeds that have subscriptions, by following the partitions' logs. Commands never wait
// for it. Whatever it misses, it finds by scanning the store, so it needs no state of its own.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/feeds.hpp"
#include "messages/runtime/subscriptions.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/cluster/reads/log_follower.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Every feed is compared with the store this often, although the logs showed no gap.
inline constexpr int64_t feed_scan_interval_ms = int64_t{60} * 60'000;

/// After scanning for longer than the first of these, a collector only follows the logs for four
/// times as long, up to the second. Each change of a leader causes a scan, and scans without a
/// pause could overload a busy cluster into further elections.
inline constexpr int64_t long_feed_scan_ms = 1'000;
inline constexpr int64_t max_feed_scan_pause_ms = 10'000;

/// What the collector knows of a feed.
struct collected_feed {
  uint64_t length = 0;
  bool is_full = false;
  Subscriptions subscriptions = {};
  bool needs_scan = true;
  bool needs_list = true;
};

/// Belongs to one thread. Several collectors can run at once without harm.
class feed_collector {
public:
  explicit feed_collector(std::shared_ptr<league_access> access);

  /// Takes one step for the wanted feeds, and returns whether the logs have more. After a failure,
  /// the next call continues where this one stopped.
  tl::expected<bool, refusal> collect(const WantedFeeds& wanted);

  /// By their keys.
  const std::map<std::string, collected_feed>& feeds() const { return feeds_; }

  /// How often the store has been scanned.
  uint64_t scans() const { return scans_; }

private:
  /// By the keys of feeds.
  using feed_additions = std::map<std::string, std::vector<StreamEnd>>;

  void select_records();
  tl::expected<void, refusal> find_log_ends();
  tl::expected<void, refusal> scan_unless_paused();
  tl::expected<void, refusal> scan();
  tl::expected<void, refusal> scan_tenant(const std::string& tenant);
  tl::expected<bool, refusal> follow_logs();
  tl::expected<void, refusal> add_records(const cluster::TailBatch& batch);
  void assign(const StreamEnd& end, feed_additions& out) const;
  tl::expected<FeedExtended, refusal> extend(const std::string& feed,
                                             const std::vector<StreamEnd>& ends);
  tl::expected<void, refusal> read_lists();
  tl::expected<bool, refusal> is_orphan(const std::string& feed, const Subscription& subscription);
  tl::expected<void, refusal> delete_orphans();

  const std::shared_ptr<league_access> access_;
  actors::client client_;
  std::map<std::string, collected_feed> feeds_;
  /// Has no cursors while a scan is due.
  cluster::log_follower logs_;
  /// The partitions of the feeds whose records `logs_` gets. Empty for all.
  std::set<uint32_t> selected_;
  /// An account or a tenant may have been deleted.
  bool may_have_orphans_ = true;
  int64_t next_scan_ms_ = 0;
  int64_t scans_paused_until_ms_ = 0;
  uint64_t scans_ = 0;
};

} // namespace touchline::nodes
