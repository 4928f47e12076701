// Runs a server on a thread of a program that has its own `main`.
#pragma once

#include "nodes/command_line/embedding/client_core.hpp"
#include "nodes/command_line/serving/server_host.hpp"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace touchline::nodes {

/// How long a stopping node waits for the requests of its own client.
inline constexpr int64_t client_drain_ms = 5'000;

/// Runs a server until its host stops it or it fails.
using server_function = std::function<void(server_host&)>;

/// The state behind `touchline::node`, which describes these functions. Thread-safe.
class embedded_host final : private server_host {
public:
  /// `client` must outlive it.
  explicit embedded_host(detail::client_core& client) : client_{client} {}
  ~embedded_host() override;

  /// Call it once. Returns when the server runs, waits for its disk or key, or has failed.
  std::optional<refusal> start(server_function serve, std::function<void(const refusal&)> failed);

  tl::expected<void, refusal> wait_until_ready(std::chrono::milliseconds timeout) const;
  std::optional<refusal> failure() const;
  void reload() { wants_reload_ = true; }
  void stop();

private:
  bool wait_for_stop(int timeout_ms) override;
  void on_delay(const refusal& why) override;
  void on_failure(const refusal& why) override;
  void on_start(const running_server& server) override;
  void on_poll(const running_server& server) override;
  void on_end(server_end why) override;
  void report(std::string why_unready);

  detail::client_core& client_;
  std::atomic<bool> wants_reload_ = false;
  mutable std::mutex mutex_;
  mutable std::condition_variable changed_;
  bool has_started_ = false;
  bool wants_stop_ = false;
  bool has_ended_ = false;
  /// Empty while the node is ready.
  std::string why_unready_;
  std::optional<refusal> failure_;
  std::thread thread_;
};

} // namespace touchline::nodes
