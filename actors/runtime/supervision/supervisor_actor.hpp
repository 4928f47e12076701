// The root of a node's supervision tree: it starts the partitions and restarts those that fail,
// until their intensity is exceeded; then the node fails.
#pragma once

#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/partition_actor.hpp"
#include "actors/runtime/supervision/node_failure.hpp"

#include <caf/event_based_actor.hpp>

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// Told when a partition failed more often than its policy allows: true when another node takes
/// over, so that this one need not fail.
using step_down_callback = std::function<bool(uint32_t index)>;

/// Supervises the partitions that the node is told to lead.
class supervisor_actor : public caf::event_based_actor {
public:
  supervisor_actor(caf::actor_config& config, partition_environment environment,
                   std::shared_ptr<node_failure> failure, step_down_callback step_down);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.supervisor"; }

private:
  struct child {
    uint64_t incarnation = 0;
    unsigned failures_in_a_row = 0;
    bool running = false;
    /// The leadership in which it may live; nothing when another node leads.
    std::optional<uint64_t> epoch;
    int64_t started_ms = 0;
    caf::actor actor;
  };

  void start(uint32_t index);
  void lead(uint32_t index, uint64_t epoch);
  void follow(uint32_t index, const refusal& why);
  void child_ended(const partition_failed& failure);

  partition_environment environment_;
  const runtime_options& options_;
  std::shared_ptr<node_failure> failure_;
  step_down_callback step_down_;
  restart_tracker restarts_;
  std::vector<child> children_;
};

} // namespace touchline::actors
