// Whether a node does its share in the cluster, so that the next one may be restarted.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

namespace touchline::cluster {

/// Written by the node's actor and read by its gateway. Thread safe.
class node_readiness {
public:
  /// A sentence; empty if the node is ready.
  std::string why_unready() const {
    const std::scoped_lock guard{mutex_};
    return why_unready_;
  }

  void set(std::string why_unready) {
    const std::scoped_lock guard{mutex_};
    why_unready_ = std::move(why_unready);
  }

  /// A partition whose leader this node has not reached for longer than an election takes.
  std::optional<uint32_t> unrouted_partition() const {
    const std::scoped_lock guard{mutex_};
    return unrouted_partition_;
  }

  void set_unrouted_partition(std::optional<uint32_t> partition) {
    const std::scoped_lock guard{mutex_};
    unrouted_partition_ = partition;
  }

private:
  mutable std::mutex mutex_;
  std::string why_unready_ = "This node is starting.";
  std::optional<uint32_t> unrouted_partition_;
};

} // namespace touchline::cluster
