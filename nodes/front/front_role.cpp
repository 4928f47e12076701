#include "nodes/front/front_role.hpp"

#include "messages/runtime/log_context.hpp"
#include "nodes/access/beside_access.hpp"
#include "nodes/cluster/admin/gateway_link.hpp"
#include "nodes/cluster/cluster_node.hpp"
#include "nodes/front/front.hpp"
#include "nodes/front/views/view_place.hpp"
#include "nodes/telemetry/span_exporter.hpp"

#include <spdlog/spdlog.h>

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

namespace touchline::front {

namespace {

/// Between two attempts to reach the cluster, in milliseconds.
constexpr int64_t pause_ms = 500;

/// The gateway waits so long for its node to find a leader, instead of refusing the first requests.
constexpr int leader_polls = 200;
constexpr std::chrono::milliseconds leader_poll_interval{10};

/// Begins on a thread of its own: a cluster that has no map yet lets nobody in, and its nodes must
/// not wait for their fronts.
class front_of_node final : public nodes::companion {
public:
  front_of_node(nodes::configuration config, uint32_t node, front_configuration served,
                nodes::cluster_node& beside)
    : config_{std::move(config)},
      node_{node},
      beside_{beside},
      served_{std::move(served)},
      thread_{[this] { begin(); }} {}

  ~front_of_node() override {
    stop_waiting();
    front_.reset();
  }

  bool serves() const override { return serves_ && beside_.may_serve(); }

  void drain() override {
    stop_waiting();
    if (front_ && !front_->drain())
      spdlog::warn("stopping the HTTP gateway before all clients have received their responses");
  }

  /// One that does not serve yet reads them when it does.
  void reload() override {
    if (serves_)
      front_->reload();
  }

private:
  void begin() {
    std::unique_lock guard{mutex_};
    for (int i = 0; i < leader_polls && !ending_ && !beside_.may_serve(); ++i)
      woken_.wait_for(guard, leader_poll_interval);
    while (!ending_) {
      guard.unlock();
      auto started = try_once();
      guard.lock();
      if (started) {
        log_first_account_link(guard);
        return;
      }
      woken_.wait_for(guard, std::chrono::milliseconds{pause_ms},
                      [this] { return ending_.load(); });
    }
  }

  bool try_once() {
    auto key = beside_.key();
    if (!key)
      return false;
    auto league
      = nodes::connect_beside(beside_, config_, node_, "front", [this] { return ending_.load(); });
    if (!league) {
      spdlog::debug("the HTTP gateway cannot reach the cluster yet: {}", league.error().text);
      return false;
    }
    auto front = front::start(
      **league, *key, served_,
      {&beside_.system(),
       &beside_.runtime().routes(),
       {beside_.spans(), config_.tracing.ratio},
       [&node = beside_] { return node.is_stalled(); },
       [&node = beside_] { return node.may_serve(); },
       beside_.replica_reads(),
       &beside_.jobs(),
       &beside_.runtime().time(),
       std::make_shared<nodes::view_place>(beside_.runtime().store(), beside_.store_options()),
       &beside_.gateway(),
       beside_.is_demo()});
    if (!front) {
      if (std::exchange(last_failure_, front.error().text) != front.error().text)
        spdlog::error("the HTTP gateway failed to start: {}", front.error().text);
      return false;
    }
    league_ = std::move(*league);
    front_ = std::move(*front);
    spdlog::info("serving http{}://{}", served_.server.certificate.empty() ? "" : "s",
                 to_string(served_.server.listen));
    serves_ = true;
    return true;
  }

  /// The accounts cannot be read until every partition has a leader, which can take a new cluster
  /// some time. Once an account has been seen, an attempt reads nothing.
  void log_first_account_link(std::unique_lock<std::mutex>& guard) {
    constexpr int attempts = 600;
    constexpr std::chrono::seconds interval{1};
    for (int i = 0; i < attempts && !ending_; ++i) {
      guard.unlock();
      // Without a leader, the attempt would wait, and could delay a shutdown.
      const auto& host = config_.cluster->find(node_)->host;
      if (auto first = beside_.may_serve() ? front_->first_steps(host) : std::nullopt) {
        // The line contains the setup code.
        const local_logging secret;
        spdlog::warn("{}", *first);
        return;
      }
      guard.lock();
      woken_.wait_for(guard, interval, [this] { return ending_.load(); });
    }
  }

  void stop_waiting() {
    {
      std::lock_guard guard{mutex_};
      ending_ = true;
    }
    woken_.notify_all();
    if (thread_.joinable())
      thread_.join();
  }

  const nodes::configuration config_;
  const uint32_t node_;
  nodes::cluster_node& beside_;
  const front_configuration served_;
  std::unique_ptr<nodes::league_access> league_;
  std::unique_ptr<front> front_;
  /// Logged once, not at every attempt.
  std::string last_failure_;
  std::mutex mutex_;
  std::condition_variable woken_;
  std::atomic<bool> ending_ = false;
  std::atomic<bool> serves_ = false;
  std::thread thread_;
};

} // namespace

nodes::companion_start front_beside_node(const nodes::configuration& config, uint32_t node,
                                         const std::optional<front_configuration>& served) {
  if (!served || !config.cluster->find(node)->front)
    return {};
  return [config, node,
          served = *served](nodes::cluster_node& beside) -> std::unique_ptr<nodes::companion> {
    beside.gateway().expect();
    return std::make_unique<front_of_node>(config, node, served, beside);
  };
}

} // namespace touchline::front
