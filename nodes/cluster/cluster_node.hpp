// A node in this process: its data directory, its replicas, its entities, and, when it is one of a
// cluster, its connections. A node that is alone is a cluster of one: the same path without a
// network.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/runtime.hpp"
#include "nodes/cluster/peers/node_address.hpp"
#include "nodes/cluster/whole_store_opener.hpp"
#include "nodes/configuration/configuration.hpp"
#include "nodes/security/identity_key.hpp"
#include "nodes/telemetry/processor_load.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "storage/writer.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

// Its parts are named only: their headers would cost everybody who starts a node seconds.
namespace touchline::cluster {
class clock_watch;
class connector;
class gateway_link;
class job_board;
class Life;
class Node;
class NodeStatus;
class peer_table;
class problem_board;
class Reply;
class Request;
class replica_table;
class replicated_log;
class stall_watch;
struct node_environment;
struct peer_environment;
struct proposal_queues;
struct replica_environment;
struct replica_reads;
} // namespace touchline::cluster

namespace touchline::nodes {

class background_thread;
class fallback_socket;

class side_read_worker;
class span_exporter;

/// What tests change in a node.
struct node_seams {
  /// The entities' time, which is never doubted. With the system's, they use the node's clock.
  const actors::clock* time = &actors::system_clock();
  actors::entity_kinds kinds = actors::installed_kinds();
  /// See entity_environment.
  std::function<void(const header&, uint32_t number)> before_decision;
  storage::verification verify = storage::verification::automatic;
};

class cluster_node;

/// What a node of this process is.
struct cluster_node_setup {
  configuration config;
  /// Its id in `config.cluster`; 0 for a node that is alone and reached by nobody.
  uint32_t id = 0;
  /// See cluster_node_options.
  std::optional<cluster::node_address> join;
  /// Certificates of what runs beside the node, whose end is watched with that of its own.
  std::vector<std::filesystem::path> certificates = {};
  node_seams seams = {};
  /// One that is alone lets programs in that can read its data directory; see node_door.hpp.
  bool has_door = false;
  /// Of one of a cluster, which need not have all partitions itself: see whole_store_opener.
  std::function<whole_store_opener::result_type(cluster_node&, std::function<bool()> stop)>
    open_whole_store = {};
  /// The file that `config` was read from; empty for none.
  std::filesystem::path config_file = {};
  /// Applies the erasures that `cluster` lists to the closed data directory `copy`, and cleans it.
  std::function<storage::result<void>(const storage::lmdb_options& copy,
                                      const storage::store& cluster)>
    erase_in_copy = {};
  /// See cluster_node_options.
  bool is_demo = false;
};

/// A node that runs as long as this object lives.
class cluster_node {
public:
  /// Opens the data directory, starts the replicas that it has and, in a cluster, listens. Fails
  /// with one sentence. A node that is alone leads everything when this returns.
  static tl::expected<std::unique_ptr<cluster_node>, refusal> start(
    const cluster_node_setup& setup);

  cluster_node(const cluster_node&) = delete;
  cluster_node& operator=(const cluster_node&) = delete;

  /// Ends connections, replicas and entities, writes what was submitted, closes the directory. If a
  /// handler does not return, the directory stays open until the process exits.
  ~cluster_node();

  caf::actor_system& system() noexcept { return *system_; }
  actors::runtime& runtime() noexcept { return *runtime_; }
  const actors::runtime& runtime() const noexcept { return *runtime_; }
  storage::writer_statistics writer_statistics() const { return writer_->statistics(); }

  /// Where its background jobs report that they keep failing.
  cluster::job_board& jobs() noexcept;

  /// Everything that it currently finds wrong.
  const cluster::problem_board& problems() const noexcept;

  /// See `cluster_node_setup`.
  bool is_demo() const noexcept;

  /// Where its gateway registers.
  cluster::gateway_link& gateway() noexcept;

  /// The actor for a `query_client`. It trusts the rights that a query names.
  const caf::actor& query_relay() const noexcept { return node_; }

  /// The port that it listens on. For a node that is alone, that of its local socket, or 0.
  uint16_t port() const noexcept { return port_; }

  /// Where its traces go; null for nowhere.
  span_exporter* spans() noexcept { return spans_.get(); }

  /// Why the node cannot go on; nothing while it can.
  std::optional<refusal> failure() const;

  /// Its data directory lacks what was acknowledged, and the others have it: it is to be set aside
  /// (`storage::set_aside`) and the node started again.
  bool wants_renewal() const;

  /// It has learnt its cluster's number of partitions, and must be started again to use it.
  bool wants_restart() const { return wants_restart_; }

  /// Whether nothing moves in it: its disk hangs, as a rule. Of one of a cluster. Thread safe.
  bool is_stalled() const;

  /// Whether it knows that it has missed no purge. Thread safe.
  bool may_serve() const;

  /// The way to the replicas of its cluster. Null for a node that is alone.
  std::shared_ptr<const cluster::replica_reads> replica_reads() const;

  /// What the nodes of its cluster sign with; nothing before it knows its cluster, or when it does
  /// not answer.
  std::optional<identity_key> key() const;

  /// How its store was opened.
  const storage::lmdb_options& store_options() const noexcept { return store_options_; }

  /// Waits until the store shows everything that this node has acknowledged as a leader, for at
  /// most `timeout_ms` for each partition, and returns whether it does. Thread safe.
  bool wait_until_readable(int64_t timeout_ms) const;

  /// Answers a request as it would another node's: without checking rights, and for itself alone.
  /// Retries for some seconds while the answer is UNAVAILABLE.
  tl::expected<cluster::Reply, refusal> ask(const cluster::Request& request) const;

  /// Hands over what it leads, for at most `timeout_ms`; false when it still leads something.
  bool drain(int64_t timeout_ms);

private:
  cluster_node();

  tl::expected<void, refusal> open(const cluster_node_setup& setup);
  tl::expected<void, refusal> look_for_loss(const cluster_node_setup& setup);
  tl::expected<void, refusal> identify(const cluster_node_setup& setup);
  tl::expected<void, refusal> check_schema(const cluster_node_setup& setup);
  tl::expected<void, refusal> adopt(const cluster_node_setup& setup);
  tl::expected<void, refusal> prepare_journal(const cluster_node_setup& setup);
  tl::expected<void, refusal> run(const cluster_node_setup& setup);
  whole_store_opener whole_store(const cluster_node_setup& setup);
  void prepare_purges(const cluster_node_setup& setup);
  void adopt_partitions(uint32_t partitions);
  void start_node();
  tl::expected<void, refusal> listen(const cluster_node_setup& setup);
  tl::expected<void, refusal> wait_until_leading();
  void open_door();
  void start_fallback_socket();
  tl::expected<void, refusal> begin_life(bool accepts_loss);
  void retry_refused_writes(int64_t now_ms);
  void write_snapshots();
  bool wait_for_actors();
  void leave_handlers_running();
  void describe(cluster::NodeStatus& out) const;

  std::unique_ptr<caf::actor_system_config> caf_config_;
  std::unique_ptr<caf::actor_system> system_;
  std::unique_ptr<span_exporter> spans_;
  storage::lmdb_options store_options_;
  std::unique_ptr<storage::lmdb_store> store_;
  std::unique_ptr<cluster::clock_watch> clock_;
  std::shared_ptr<cluster::replica_table> replicas_;
  std::shared_ptr<cluster::proposal_queues> queues_;
  std::shared_ptr<cluster::peer_table> peers_;
  std::shared_ptr<cluster::replica_environment> replica_environment_;
  std::shared_ptr<cluster::peer_environment> peer_environment_;
  std::shared_ptr<cluster::node_environment> environment_;
  std::unique_ptr<storage::writer> writer_;
  std::unique_ptr<cluster::stall_watch> stall_watch_;
  std::unique_ptr<cluster::replicated_log> log_;
  std::unique_ptr<side_read_worker> side_reads_;
  std::unique_ptr<background_thread> background_;
  std::shared_ptr<actors::handler_guard> guard_;
  std::unique_ptr<actors::runtime> runtime_;
  std::unique_ptr<cluster::connector> connector_;
  caf::actor node_;
  std::unique_ptr<cluster::Node> self_;
  std::unique_ptr<cluster::Life> life_;
  std::string loss_;
  /// The bytes of `identity.key`.
  std::string saved_key_;
  std::vector<std::string> roles_;
  /// The node's actor alone uses it.
  processor_load load_;
  uint32_t partitions_ = 0;
  std::atomic<bool> wants_restart_ = false;
  std::shared_ptr<fallback_socket> fallback_;
  /// What a full disk has kept it from writing, and when it last tried again.
  std::atomic<bool> is_door_unwritten_ = false;
  bool is_life_unwritten_ = false;
  int64_t retried_ms_ = 0;
  uint16_t port_ = 0;
  bool tls_ = false;
  bool has_door_ = false;
  bool writes_in_bulk_ = false;
  int64_t started_ms_ = 0;
  std::filesystem::path data_directory_;
  std::shared_ptr<actors::node_failure> failure_ = std::make_shared<actors::node_failure>();
};

} // namespace touchline::nodes
