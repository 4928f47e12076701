// Whether a node does its share in the cluster, so that the next one may be restarted.
#pragma once

#include <mutex>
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

private:
  mutable std::mutex mutex_;
  std::string why_unready_ = "This node is starting.";
};

} // namespace touchline::cluster
