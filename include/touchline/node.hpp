// Runs a node inside a program that has its own `main`. See docs/developer/embedding.md.
#pragma once

#include "touchline/application.hpp"
#include "touchline/client.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline {

/// Which node to run.
struct node_options {
  /// The configuration file. Without a `cluster` section, it describes a single server. The HTTP
  /// gateway runs if it has a `front` section.
  std::filesystem::path config;
  /// The node's id in the cluster. The default is the node that `touchline.node` names.
  uint32_t id = 0;
  /// HOST:PORT of a running node, for a new node that joins its cluster.
  std::string join = {};
  /// For the node's client, as in `client_options`.
  std::chrono::milliseconds timeout = default_client_timeout;
  std::size_t max_in_flight = default_max_in_flight;
  /// Called once, on a thread of the node, if it fails after a successful `start`. The node has
  /// already stopped. The function must not throw or destroy the node.
  std::function<void(const refusal&)> on_failure = {};
};

/// A node with its HTTP gateway, background jobs and effects. It is thread-safe, and leaves SIGINT,
/// SIGTERM and SIGHUP to the program.
class node {
public:
  /// Makes `app` the application of this process, opens the data directory and starts the node,
  /// without waiting for other nodes. Make the first call before other threads use Touchline.
  static tl::expected<node, refusal> start(const application& app, const node_options& options);

  node(node&&) noexcept;
  node& operator=(node&&) noexcept;

  /// Stops the node.
  ~node();

  /// Waits until every partition has a leader and the gateway, if any, serves. Fails with
  /// DEADLINE_EXCEEDED after `timeout`, with the node's failure, or with UNAVAILABLE after `stop`.
  tl::expected<void, refusal> wait_until_ready(std::chrono::milliseconds timeout) const;

  /// Sends to the whole cluster with an operator's rights. It lives as long as this object, and
  /// refuses with UNAVAILABLE while the node is not running.
  touchline::client& client() noexcept;

  /// The error that stopped the node, if any.
  std::optional<refusal> failure() const;

  /// Makes the node reopen its log file and reload its certificates, as SIGHUP does for a server.
  void reload();

  /// Finishes the requests in progress, hands over leadership and closes the data directory. It can
  /// be called more than once, but not from a signal handler, an entity or an effect.
  void stop();

private:
  class implementation;

  explicit node(std::unique_ptr<implementation> started);

  std::unique_ptr<implementation> implementation_;
};

} // namespace touchline
