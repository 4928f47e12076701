// The node on which one of the league's effects runs.
#pragma once

#include "touchline/entity_access.hpp"
#include "touchline/signing.hpp"
#include "touchline/time.hpp"

#include <chrono>
#include <functional>
#include <memory>

namespace touchline::nodes {
struct task_host;
} // namespace touchline::nodes

namespace touchline::server {

/// How long an effect retries one message, before the whole attempt is retried.
inline constexpr std::chrono::seconds effect_message_timeout{5};

/// Thread safe, and cheap to copy.
class effect_host {
public:
  /// `node` must outlive it.
  explicit effect_host(const nodes::task_host& node) noexcept : node_{&node} {}

  /// A client that sends from this node, with `effect_message_timeout`. Unlike `client_of`, it
  /// still works after a request to stop, so that an email that was sent can be recorded.
  std::unique_ptr<entity_client> client() const;

  /// Opens the whole cluster, for reading stored entities. Its waits end when `stop` says so.
  tl::expected<std::shared_ptr<entity_access>, refusal> connect(std::function<bool()> stop) const;

  /// The node's time, and how wrong it may be.
  clock_reading time() const;

  /// The cluster's key. The refusal, while this node does not have it yet, leads to a retry.
  tl::expected<signing_key, refusal> key() const;

  /// For work that needs the runtime's private interface, such as erasure.
  const nodes::task_host& node() const noexcept { return *node_; }

private:
  const nodes::task_host* node_;
};

} // namespace touchline::server
