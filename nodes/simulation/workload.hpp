// What an application's clients do in `simulate-cluster`, and what must be true afterwards.
#pragma once

#include "nodes/simulation/clock_trial.hpp"
#include "nodes/simulation/cluster_checks.hpp"
#include "nodes/simulation/simulated_cluster.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace touchline::simulated {

/// The clients of one simulated cluster. They report problems to that cluster.
class workload {
public:
  workload() = default;
  workload(const workload&) = delete;
  workload& operator=(const workload&) = delete;
  virtual ~workload() = default;

  /// Starts sending commands. Each is retried under its id until it is acknowledged.
  virtual void begin() = 0;

  /// Whether every command has been sent and acknowledged.
  virtual bool done() const = 0;

  /// Describes the commands that are not acknowledged, for an error message.
  virtual std::string open_commands() const = 0;

  /// The commands that must have a record.
  virtual std::vector<acknowledged_command> acknowledged() const = 0;

  /// Sends the reads that `check` needs, and runs the cluster until they are answered or `limit_us`
  /// has passed.
  virtual void read_results(int64_t limit_us) = 0;

  /// Checks the application's invariants. The cluster is idle.
  virtual void check() = 0;

  /// A command that always succeeds and creates an entity of its own for each `name`.
  virtual outgoing_message independent_command(const std::string& name) const = 0;
};

/// What `simulate-cluster` runs with each seed.
struct scenario {
  /// The command's line in the help.
  std::string description;
  std::function<std::unique_ptr<workload>(simulated_cluster&)> create;
  /// What the application checks while the clocks are wrong.
  clock_promises clocks = {};
};

} // namespace touchline::simulated
