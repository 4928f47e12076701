// The test kit for upgrades, backups, outages and changes of nodes: runs an application's own
// program on simulated hosts, in virtual time. Link Touchline::testing.
#pragma once

#include <tl/expected.hpp>

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::testing {

/// How a `program_cluster` is set up.
struct cluster_options {
  /// The release under test.
  std::filesystem::path program;
  /// If it is given, the cluster starts with this release, and can be upgraded to `program`.
  std::filesystem::path earlier_program = {};
  /// A folder that is copied to where the nodes run. It can hold files that `settings` name, and
  /// the data directories node-1, node-2 and so on, as an earlier release has left them.
  std::filesystem::path files = {};
  /// The value of `cluster.name`, which must match any data directories in `files`.
  std::string name = "simulated";
  /// The nodes have the ids 1, 2 and so on.
  uint32_t nodes = 3;
  /// The configuration file, without `cluster.name`, `cluster.nodes` and `front.listen`. Each
  /// partition makes the simulation slower.
  std::string settings = "touchline { partitions = 2 }";
  /// The time of day at the start, in milliseconds since 1970.
  int64_t start_ms = 1'800'000'000'000;
  /// The virtual time in which service must return.
  std::chrono::seconds service_timeout{60};
};

/// A request to a gateway, or from a node to a faked service. Header names are in lower case.
struct http_request {
  std::string method = "GET";
  /// The path and the query.
  std::string target;
  std::map<std::string, std::string> headers = {};
  std::string body = {};
};

/// The status is 0 if there was no response. A fake can return that to drop the connection.
struct http_response {
  int status = 0;
  std::string body = {};
  std::map<std::string, std::string> headers = {};
};

/// The state of the link between two nodes, in both directions.
struct link_options {
  /// Nothing arrives until the link is repaired, and the nodes are not told.
  bool is_broken = false;
  std::chrono::microseconds delay{0};
  /// 0 for no limit.
  int64_t bits_per_second = 0;
};

/// A cluster of unmodified processes with a simulated network, clock and scheduler. The same seed
/// and calls give the same run. Its files are real, in a temporary folder.
///
/// Functions throw std::runtime_error if they fail. Use a cluster from one thread.
class program_cluster {
public:
  /// False if Touchline is built with a sanitizer. Such programs cannot be simulated.
  static bool is_supported() noexcept;

  /// Starts the nodes, and waits for service.
  program_cluster(const cluster_options& options, uint64_t seed);
  program_cluster(program_cluster&&) noexcept;
  program_cluster& operator=(program_cluster&&) noexcept;
  ~program_cluster();

  // -- using the cluster --------------------------------------------------------------------------

  /// Sends one request to a node's gateway. A body is JSON unless `content-type` is given.
  http_response request(uint32_t node, const http_request& message);

  /// Runs a command such as `{"account", "create", "ann"}` on the host of the first running node,
  /// with that node's release and --config. Returns its standard output; throws if it fails.
  std::string run(const std::vector<std::string>& words, const std::string& input = {});

  /// Answers the nodes' plain HTTP requests to a host name and port. Nothing else outside the
  /// cluster can be reached. `service` must not use the cluster, except for `now_ms`.
  void fake(const std::string& host, uint16_t port,
            std::function<http_response(const http_request&)> service);

  /// The latest 1,000 emails to the mail server "mail.simulator", port 25, as they were sent.
  const std::vector<std::string>& emails() const;

  /// Lets time pass. More than a minute is skipped in up to 24 steps, and what becomes due is done.
  void run_for(std::chrono::microseconds time);

  /// The time of day.
  int64_t now_ms() const;

  /// Waits until every node that should be running is ready and has caught up.
  void wait_for_service();

  // -- nodes and links. These functions do not wait for service -----------------------------------

  /// The ids of the running nodes.
  std::vector<uint32_t> running() const;

  /// Stops a node with SIGTERM. It must exit with status 0.
  void stop(uint32_t node);

  /// Kills a node at once, or after `delay` while other functions let time pass.
  void kill(uint32_t node, std::chrono::microseconds delay = {});

  /// Starts a node that was stopped or killed.
  void start(uint32_t node);

  /// Kills all running nodes, and starts them again after any length of time.
  void outage(std::chrono::microseconds time);

  /// Changes a link. Without `state`, it is repaired.
  void set_link(uint32_t node, uint32_t other, const link_options& state = {});

  /// Lets a new node join, with the first running node's release. Returns its id.
  uint32_t add_node();

  /// Drains and removes a node, deletes its data, and waits until other nodes have its replicas.
  void remove_node(uint32_t node);

  // -- upgrades and backups. These functions do not wait for service either -----------------------

  /// Restarts a node with `program`.
  void upgrade(uint32_t node);

  /// Restarts a node with `earlier_program`.
  void roll_back(uint32_t node);

  /// Runs `upgrade finish`, which needs all nodes to be upgraded.
  void finish_upgrade();

  /// Makes a backup. It is incremental, except for the first one and the first after a restore.
  void back_up();

  /// Replaces the data of all nodes with the latest backup, keeps the signing key, and starts them
  /// with `program`. A restored cluster has its program's revision, so this finishes an upgrade.
  void restore();

  /// The same with `earlier_program`, for a backup from before the upgrade was finished.
  void restore_earlier();

  // -- diagnosis ----------------------------------------------------------------------------------

  /// The last 256 KiB that a node has logged.
  std::string log(uint32_t node);

  /// A hash of everything that has crossed the network, with its time.
  uint64_t trace_hash() const;

private:
  struct implementation;

  std::unique_ptr<implementation> implementation_;
};

/// What a trial does with an application. Its pieces of work are numbered from 1.
///
/// Return an error if trying again can help, as after the HTTP status 0, 429, 503 or 504. The trial
/// then repeats the call until `service_timeout`. Throw a std::exception to fail the trial at once.
class workload {
public:
  using outcome = tl::expected<void, std::string>;

  virtual ~workload() = default;

  /// Creates tokens, fakes and whatever else the work needs.
  virtual void set_up(program_cluster& cluster) = 0;

  /// Does one piece of work through `node`, and succeeds if it was acknowledged. It can be repeated
  /// through another node, so derive its idempotency keys from `number`.
  virtual outcome work(program_cluster& cluster, uint32_t node, uint64_t number) = 0;

  /// Checks through `node` that the pieces up to `count` have taken effect once, and no others.
  virtual outcome check(program_cluster& cluster, uint32_t node, uint64_t count) = 0;

  /// A restore has discarded the pieces after `count`, and their numbers will be used again. Do
  /// what the operator would do now, such as resuming effects.
  virtual void after_restore(program_cluster& /* cluster */, uint64_t /* count */) {}
};

/// What a step does. Unless it is described here, it calls that function of `program_cluster`.
enum class action : uint8_t {
  /// Does ten pieces of work through `node`.
  work,
  run_for,
  stop,
  /// Kills `node` when a piece of work has been under way for `time`.
  kill,
  start,
  outage,
  /// Breaks the link between `node` and `other`.
  break_link,
  /// Delays that link by `time`, and limits it to 1 Mbit/s.
  slow_link,
  repair_link,
  /// Breaks all links of `node`, does a piece of work elsewhere, and repairs them after `time`.
  isolate,
  add_node,
  remove_node,
  upgrade,
  roll_back,
  finish_upgrade,
  back_up,
  restore,
  restore_earlier,
};

/// One step of a trial. The fields that its action does not use are 0.
struct step {
  action what = action::work;
  uint32_t node = 0;
  uint32_t other = 0;
  std::chrono::microseconds time{0};

  bool operator==(const step&) const = default;
};

/// What a trial runs.
struct trial_options {
  cluster_options cluster;
  /// It is called for each run, because shrinking starts many.
  std::function<std::unique_ptr<workload>()> make_workload;
  /// How many steps a seed chooses.
  uint32_t steps = 20;
  /// How many further runs may be used to shrink a failure.
  uint32_t max_shrink_runs = 60;
};

/// How a trial ended.
struct trial_result {
  /// Empty if the trial passed.
  std::string problem;
  /// The steps that were taken. After a failure, the last one caused or revealed it.
  std::vector<step> steps;
  /// After a failure: the problem, the end of each node's log, and the steps as C++ code.
  std::string report;
  /// See `program_cluster::trace_hash`.
  uint64_t trace_hash = 0;
};

/// Takes the steps on a new cluster. At the start and after each step, every running node must
/// become ready, pass the workload's check and acknowledge more work, within `service_timeout`.
trial_result run_steps(const trial_options& options, uint64_t seed, const std::vector<step>& steps);

/// Runs steps that the seed chooses. They follow the operator's manual, and leave a majority
/// connected. After a failure, it removes the steps that are not needed to fail.
trial_result run_trial(const trial_options& options, uint64_t seed);

} // namespace touchline::testing
