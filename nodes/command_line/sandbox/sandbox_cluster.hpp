// The simulated cluster of a sandbox, with its real ports and its list of effects.
#pragma once

#include "nodes/command_line/sandbox/effect_list.hpp"
#include "nodes/command_line/sandbox/port_bridge.hpp"
#include "nodes/command_line/sandbox/sandbox_settings.hpp"
#include "nodes/simulation/life/process_cluster.hpp"

namespace touchline::sandbox {

struct sandbox_plan {
  /// It has the data directory of node 1.
  std::filesystem::path folder;
  std::filesystem::path program;
  sandbox_settings settings;
  real_listener page;
  /// Of nodes 1, 2 and so on, at their simulated addresses, and all with the same port.
  std::vector<real_listener> nodes;
};

/// Listeners for `sandbox_plan::nodes`. Throws std::system_error.
std::vector<real_listener> listen_for_nodes(uint32_t count);

struct sign_in {
  std::string account;
  std::string password;
};

/// Use it from one thread, which can afterwards write files only in the plan's folder. Functions
/// throw std::runtime_error with a message for the operator.
class sandbox_cluster {
public:
  explicit sandbox_cluster(sandbox_plan plan);

  simulated::process_cluster& nodes() noexcept { return nodes_; }
  port_bridge& ports() noexcept { return ports_; }
  const effect_list& effects() const noexcept { return effects_; }

  /// False if the kernel cannot keep the nodes from writing outside the folder.
  bool is_confined() const noexcept { return is_confined_; }

  /// Starts all nodes, and waits until they have copied the data.
  void open();

  sign_in create_operator();

  /// Starts a node, with `program` if that is not empty. Waits for service if there is a majority.
  void start(uint32_t node, const std::filesystem::path& program);

  /// Waits until the others have had time to elect leaders.
  void kill(uint32_t node);

  bool has_majority() const;

  /// Runs a command of the first running node's program against the cluster.
  simulated::command_result run(std::vector<std::string> words, std::string input = {});

private:
  void take(const simulated::world_event& x);
  void list_backup_at(int64_t due_ms);
  void wait_for_service();

  bool is_confined_;
  std::optional<nodes::backup_configuration> backups_;
  simulated::process_cluster nodes_;
  port_bridge ports_;
  effect_list effects_;
};

/// The last lines of a log.
std::string last_lines(const std::string& log, size_t count);

} // namespace touchline::sandbox
