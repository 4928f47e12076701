// The hook for work that an application does in a node's process, outside its entities.
#pragma once

#include "actors/runtime/runtime.hpp"
#include "nodes/access/job_retries.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/security/identity_key.hpp"

#include <functional>
#include <memory>
#include <optional>

namespace touchline::nodes {

/// The node that tasks run beside. All of it outlives them.
struct task_host {
  caf::actor_system& system;
  actors::runtime& runtime;
  /// The cluster's signing key; nothing until the node knows it.
  std::function<std::optional<identity_key>()> key;
  /// Opens the whole cluster with a node's rights. Its waits end when `stop` says so.
  std::function<tl::expected<std::shared_ptr<league_access>, refusal>(std::function<bool()> stop)>
    connect;
  /// For each task's `job_retries`.
  cluster::job_board* jobs = nullptr;
};

/// Pass a derived class to `application::extend<background_tasks>`. By default there are none.
class background_tasks {
public:
  virtual ~background_tasks() = default;

  /// Called by `node_tasks` once the node runs. The tasks run until the result is destroyed, which
  /// happens before the node hands over its partitions.
  virtual std::shared_ptr<void> start(const configuration&, const task_host&) const {
    return nullptr;
  }
};

} // namespace touchline::nodes
