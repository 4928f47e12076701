// Runs the batches of the webhooks that have work, each on a thread of its own, so that a slow
// receiver delays no other.
#pragma once

#include "nodes/access/periodic_thread.hpp"
#include "nodes/front/webhooks/webhook_batch.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <list>
#include <map>
#include <mutex>
#include <optional>

namespace touchline::front {

/// The webhooks that a gateway calls at the same time, and those of one feed among them. Further
/// ones wait, and take turns with these.
inline constexpr size_t max_webhook_batches = 128;
inline constexpr size_t max_feed_webhook_batches = 32;

/// The test calls that a gateway makes at once for one share. A further one is refused.
inline constexpr size_t max_webhook_tests = 16;

/// Thread safe. While no host is allowed, it has no thread and follows nothing.
class webhook_sender {
public:
  /// Construct it before the gateway's views start. The arguments must outlive it.
  webhook_sender(gateway& services, gateway_hooks& hooks);
  webhook_sender(const webhook_sender&) = delete;
  webhook_sender& operator=(const webhook_sender&) = delete;
  ~webhook_sender() { close(); }

  webhook_services& services() noexcept { return shared_; }

  /// Runs a test call on a thread of its own. False if too many are running.
  bool start_test(std::function<void()> job, const actors::share_key& share);

  void show_metrics(caf::actor_system& system) const;

  /// Abandons the calls in progress and releases their leases. Call it after the views have
  /// closed.
  void close();

private:
  struct batch_run {
    /// Gives the time to rest afterwards. Not valid once that has been taken.
    std::future<int64_t> running;
    int64_t rests_until_ms = 0;
  };

  void start_batches();

  webhook_services shared_;
  std::optional<webhook_watch> watch_;
  /// Belongs to `thread_`.
  std::map<webhook_id, batch_run> batches_;
  std::atomic<uint64_t> running_ = 0;
  std::atomic<uint64_t> waiting_ = 0;
  std::mutex tests_mutex_;
  std::list<std::pair<actors::share_key, std::future<void>>> tests_;
  std::optional<nodes::periodic_thread> thread_;
};

} // namespace touchline::front
