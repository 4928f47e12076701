// A cluster of real programs in a `world`, handled as its operator would. Node N runs on host N.
#pragma once

#include "nodes/simulation/life/http_bytes.hpp"
#include "nodes/simulation/world/world.hpp"

namespace touchline::simulated {

/// In the world's folder.
inline constexpr const char* cluster_file = "cluster.conf";

/// Every node has the same ports, on its own host.
inline constexpr uint16_t peer_port = 7401;
inline constexpr uint16_t gateway_port = 8080;

/// Older lines of a node's log are dropped.
inline constexpr size_t max_log_bytes = size_t{256} * 1'024;

/// The virtual time that a node may take to stop, or to answer a request.
inline constexpr int64_t node_timeout_us = 60'000'000;

/// A command is killed after this much virtual time.
inline constexpr int64_t command_timeout_us = 600'000'000;

struct cluster_plan {
  /// What a node runs until it is given another program.
  std::filesystem::path program;
  uint32_t nodes = 3;
  /// The configuration file. `cluster.name`, `cluster.nodes` and `front.listen` are added to it.
  std::string settings = {};
  /// For nodes and commands.
  std::map<std::string, std::string> environment = {};
  std::string name = "simulated";
  /// At which every node listens for other nodes and for commands.
  uint16_t port = peer_port;
};

struct command_result {
  int status = 0;
  std::string output;
  std::string errors;
};

/// Functions that wait let virtual time pass. They throw std::runtime_error if a node is not a
/// member, or a file or process cannot be created.
class process_cluster {
public:
  /// Writes the configuration into the world's folder, which must exist. Starts no node.
  process_cluster(const world_options& options, cluster_plan plan);

  // -- the world ----------------------------------------------------------------------------------

  /// For links, clocks, sockets and other processes. Run it only through the functions below.
  world& hosts() noexcept { return world_; }
  const world& hosts() const noexcept { return world_; }

  /// `handler` gets every event except those of `request` and `run`, as soon as it happens. It may
  /// use sockets, but must not call a function that waits.
  void on_event(std::function<void(const world_event&)> handler) { handler_ = std::move(handler); }

  /// Like the world's functions, but they return when they are done.
  bool run_until(const std::function<bool()>& is_done, int64_t limit_us);
  void run_for(int64_t us);
  void skip(int64_t us);

  // -- nodes --------------------------------------------------------------------------------------

  /// The nodes in the configuration, in ascending order.
  std::vector<uint32_t> members() const;
  std::vector<uint32_t> running() const;
  bool is_running(uint32_t node) const;

  /// Empty while it runs, and before its first start.
  std::optional<int> exit_status(uint32_t node) const;

  const std::filesystem::path& program(uint32_t node) const;
  std::filesystem::path data_directory(uint32_t node) const;

  /// Starts a node that is not running, with `program` from now on if that is given. Does not wait.
  void start(uint32_t node, const std::filesystem::path& program = {});

  /// Sends SIGTERM, and returns the exit status. Kills the node after `node_timeout_us`.
  int stop(uint32_t node);
  void kill(uint32_t node);

  /// Adds a node to the configuration, and starts it with --join through a running node. It runs
  /// that node's program unless `program` is given. Returns its id. Does not wait.
  uint32_t add_node(const std::filesystem::path& program = {});

  /// Kills a node, and deletes its data and its line in the configuration. The other nodes are not
  /// told: run `nodes remove` first.
  void forget_node(uint32_t node);

  /// Waits until every running node answers 200 to /readyz and /readyz?scope=node. Returns a node
  /// that did not within `limit_us`, or that ended meanwhile, and otherwise 0.
  uint32_t wait_for_service(int64_t limit_us = node_timeout_us);

  /// The end of what the node has written, over all its starts.
  const std::string& log(uint32_t node);

  // -- commands and requests ----------------------------------------------------------------------

  /// Runs the node's program, or `program`, on the node's host with `words` and --config.
  command_result run(uint32_t node, std::vector<std::string> words, std::string input = {},
                     const std::filesystem::path& program = {});

  /// Empty if the connection is refused or lost, or after `limit_us`. Adds a Host header if needed.
  std::optional<http_text> request(uint32_t node, http_text message,
                                   int64_t limit_us = node_timeout_us);

  /// Kills all nodes, deletes their data except for the first member's identity.key, and runs
  /// `restore BACKUP WORDS` for that member, with its program or `program`. Starts no node.
  command_result restore(const std::filesystem::path& backup, std::vector<std::string> words = {},
                         const std::filesystem::path& program = {});

private:
  struct member {
    std::filesystem::path program;
    /// 0 before its first start.
    uint32_t process = 0;
    /// It is not one of the founders.
    bool joins = false;
    std::string log = {};
  };

  struct open_request {
    uint32_t socket = 0;
    std::string bytes = {};
    bool has_ended = false;
    std::optional<http_text> reply = {};
  };

  const member& member_at(uint32_t node) const;
  member& member_at(uint32_t node);
  void write_configuration() const;
  void dispatch_events();
  void collect_log(member& x);

  std::filesystem::path folder_;
  cluster_plan plan_;
  world world_;
  std::function<void(const world_event&)> handler_;
  std::map<uint32_t, member> members_;
  uint32_t last_node_ = 0;
  open_request request_;
  uint32_t command_ = 0;
};

} // namespace touchline::simulated
