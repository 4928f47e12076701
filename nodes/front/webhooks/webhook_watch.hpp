// What a gateway knows about all webhooks without asking: enough to tell which have work.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "nodes/front/models/model_keeper.hpp"

#include <atomic>
#include <compare>
#include <cstdint>
#include <map>
#include <mutex>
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
class webhook_watch final : public read_model {
public:
  explicit webhook_watch(model_keeper& keeper);

  /// Has changes read now, instead of after the usual delay of read models.
  void hasten();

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

  std::string key_of(const std::string& address) const override;
  bool is_affected_by(std::string_view kind, const Record& record) const override;
  bool update(const std::string& address) override;
  void clear() override;
  size_t size() const override;

  bool update_length(const std::string& feed);

  model_keeper& models_;
  mutable std::atomic<bool> has_news_ = false;
  mutable std::mutex mutex_;
  /// The feeds that have webhooks. Written on the keeper's thread only.
  std::map<std::string, watched_feed> feeds_;
};

} // namespace touchline::front
