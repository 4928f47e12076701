// What a gateway knows about all webhooks without asking: enough to tell which have work.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "nodes/front/views/view_keeper.hpp"

#include <compare>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::front {

struct webhook_id {
  std::string feed;
  std::string name;

  friend auto operator<=>(const webhook_id&, const webhook_id&) = default;
};

/// Follows the feeds and their subscriptions. It can be a moment behind. Its public functions are
/// thread safe.
class webhook_watch {
public:
  /// Construct it before `views` starts, and destroy it after that has closed.
  webhook_watch(nodes::league_access& access, view_keeper& views);

  /// Reads the feeds that have changed. The next call tries a failed one again. Blocks.
  void refresh();

  /// The webhooks that are behind their feeds, and that a gateway may claim at this time.
  std::vector<webhook_id> due(int64_t time_ms) const;

  /// Whether a webhook has been deleted, or has changed since it had this version.
  bool has_changed(const webhook_id& id, uint64_t version) const;

  void show_metrics(caf::actor_system& system) const;

private:
  struct watched_webhook {
    uint64_t position = 0;
    WebhookStatus status;
  };

  struct watched_feed {
    uint64_t length = 0;
    /// By name.
    std::map<std::string, watched_webhook> webhooks;
  };

  bool mark_all_feeds();
  bool read_webhooks(view_reader& reader, const std::string& feed);
  bool read_new_length(const std::string& feed);
  std::optional<uint64_t> length_of(const std::string& feed) const;

  nodes::league_access& access_;
  view_keeper& views_;
  mutable std::mutex mutex_;
  /// The keys of the feeds whose webhooks must be read. An empty key stands for all of them.
  std::set<std::string> changed_{""};
  /// Those that have only grown, which needs no view.
  std::set<std::string> extended_;
  /// The feeds that have webhooks.
  std::map<std::string, watched_feed> feeds_;
};

} // namespace touchline::front
