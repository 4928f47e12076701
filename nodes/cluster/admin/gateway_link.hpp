// Where a node finds the gateway in its process, and that gateway the other nodes.
#pragma once

#include <caf/actor.hpp>

#include <atomic>
#include <cstdint>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// Another node of the cluster.
struct gateway_peer {
  uint32_t node = 0;
  /// See `News.gateway_build`. Nothing while the node is not connected, or has yet to say.
  std::optional<uint64_t> build = {};
  /// Takes a `peer_request`. Null while there is none.
  caf::actor connection = {};
};

/// Thread safe.
class gateway_link {
public:
  explicit gateway_link(uint32_t id = 0) : node_{id} {}

  uint32_t node() const noexcept { return node_; }

  /// A gateway is configured, so callers should wait for it while it is not registered.
  void expect() noexcept { is_expected_ = true; }
  bool is_expected() const noexcept { return is_expected_; }

  /// Registers the actor, which answers a `peer_request` with a Reply. Null removes it.
  void set(caf::actor gateway) {
    const std::lock_guard guard{mutex_};
    std::swap(actor_, gateway);
  }

  caf::actor find() const {
    const std::lock_guard guard{mutex_};
    return actor_;
  }

  void set_peers(std::vector<gateway_peer> all) {
    const std::lock_guard guard{mutex_};
    std::swap(peers_, all);
  }

  std::vector<gateway_peer> peers() const {
    const std::lock_guard guard{mutex_};
    return peers_;
  }

private:
  const uint32_t node_;
  std::atomic<bool> is_expected_ = false;
  mutable std::mutex mutex_;
  caf::actor actor_;
  std::vector<gateway_peer> peers_;
};

} // namespace touchline::cluster
