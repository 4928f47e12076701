// Everything that a node currently finds wrong, for other threads of its process.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <mutex>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// The kinds of problem that `nodes` shows as a node's state, and not among its troubles.
inline constexpr std::string_view unhealthy_problem = "unhealthy";
inline constexpr std::string_view unreachable_problem = "unreachable";

/// Thread safe. Reading it needs neither the store nor an actor.
class problem_board {
public:
  void set(std::vector<Trouble> problems) {
    const std::lock_guard guard{mutex_};
    problems_ = std::move(problems);
  }

  /// Nothing until the node has checked its health for the first time.
  std::optional<std::vector<Trouble>> current() const {
    const std::lock_guard guard{mutex_};
    return problems_;
  }

private:
  mutable std::mutex mutex_;
  std::optional<std::vector<Trouble>> problems_;
};

} // namespace touchline::cluster
