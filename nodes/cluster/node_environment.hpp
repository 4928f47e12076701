// What the actors of a node share: the way to its peers, its store, and what its configuration
// says.
#pragma once

#include "nodes/cluster/admin/gateway_link.hpp"
#include "nodes/cluster/health/job_board.hpp"
#include "nodes/cluster/health/problem_board.hpp"
#include "nodes/cluster/membership/node_readiness.hpp"
#include "nodes/cluster/peers/node_address.hpp"
#include "nodes/cluster/peers/peer_actor.hpp"
#include "nodes/cluster/reads/reader_stall.hpp"
#include "nodes/cluster/replicas/leader_watch.hpp"
#include "nodes/cluster/replicas/replica_actor.hpp"
#include "nodes/configuration/peer_pattern.hpp"

#include <atomic>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::storage {
class compactor;
} // namespace touchline::storage

namespace touchline::cluster {

class clock_watch;
class file_purge;

/// The connections of a process to nodes, by node. Thread safe.
class peer_table {
public:
  caf::actor at(uint32_t node) const {
    std::lock_guard guard{mutex_};
    auto at = peers_.find(node);
    return at == peers_.end() ? nullptr : at->second;
  }
  void set(uint32_t node, caf::actor peer, bool is_relayed = false) {
    std::lock_guard guard{mutex_};
    if (peer && is_relayed)
      relayed_.insert(node);
    else
      relayed_.erase(node);
    if (peer)
      peers_[node] = std::move(peer);
    else
      peers_.erase(node);
  }

  /// Whether the connection to a node goes through a third node.
  bool is_relayed(uint32_t node) const {
    std::lock_guard guard{mutex_};
    return relayed_.contains(node);
  }

  /// Whether leadership is not for a node: it is about to end, or its disk is slow.
  bool leaving(uint32_t node) const {
    std::lock_guard guard{mutex_};
    return leaving_.contains(node);
  }
  void set_leaving(uint32_t node, bool leaves) {
    std::lock_guard guard{mutex_};
    if (leaves)
      leaving_.insert(node);
    else
      leaving_.erase(node);
  }

private:
  mutable std::mutex mutex_;
  std::map<uint32_t, caf::actor> peers_;
  std::set<uint32_t> relayed_;
  std::set<uint32_t> leaving_;
};

/// What a node's actor is given.
struct node_environment {
  std::shared_ptr<replica_environment> replicas_of;
  std::shared_ptr<replica_table> replicas;
  std::shared_ptr<peer_table> peers;
  std::shared_ptr<peer_environment> connections;
  /// Null on a node that is alone.
  caf::actor replica_reader;
  std::shared_ptr<reader_stall> replica_reader_stall = std::make_shared<reader_stall>();
  /// Null on a simulated node.
  std::shared_ptr<actors::handler_guard> guard;
  /// Whether the node checks and updates the map's schema, which a simulated one need not.
  bool keeps_schema = false;
  actors::runtime* runtime = nullptr;
  storage::store* store = nullptr;
  /// Null for a store without a data file.
  storage::compactor* compaction = nullptr;
  /// Null for the same.
  std::shared_ptr<file_purge> files;
  const actors::clock* time = nullptr;
  /// Null on a simulated node that trusts every time.
  clock_watch* clock = nullptr;
  /// A command that only opens the data directory has no operator to tell about its clock.
  bool reports_clock = true;
  std::string cluster;
  uint32_t partitions = 1;
  uint32_t replication = 1;
  /// See `with_load_moves`. Nothing if this node takes no part in balancing by load.
  std::optional<uint32_t> balance_threshold;
  /// This node, as it would join.
  Node self;
  /// Nodes of the configuration other than this one: those that must be empty before a cluster is
  /// born.
  std::vector<uint32_t> founders;
  std::vector<node_address> founder_addresses;
  /// The node was told to join: it founds nothing.
  bool joins = false;
  /// Set if the configuration names its nodes by a pattern.
  std::optional<nodes::peer_pattern> pattern;
  /// The pattern's next nodes after its count, which may be out of date. Each must be absent or
  /// empty before a cluster is created.
  std::vector<node_address> later_nodes;
  /// Whether the last attempt to connect to an address has failed. Thread safe.
  std::function<bool(const node_address&)> is_unreachable;
  /// Null on a node that is alone or simulated.
  std::shared_ptr<node_readiness> readiness;
  /// See `check_proof`.
  std::string shared_certificate_host;
  /// Where the node records its peers, outside of its data directory (known_peers.hpp).
  std::vector<std::filesystem::path> peer_files;
  /// No cluster: a disk that fails ends the node. One of several stays, and says so when asked.
  bool alone = false;
  /// Set only by `demo --cluster`: an operator may make actors fail, and kill the node.
  bool is_demo = false;
  std::string identity_key;
  /// This start of the node; without a mark when it is alone.
  Life life;
  /// What the data directory was found to lack when it was opened; empty for nothing.
  std::string loss;
  /// The node was started with `--accept-loss`.
  bool accepts_loss = false;
  /// Set when the data directory is to be set aside, and the node started with an empty one.
  std::shared_ptr<std::atomic<bool>> wants_renewal = std::make_shared<std::atomic<bool>>(false);
  /// Set if the node has neither data nor a configured number of partitions. Called with its
  /// cluster's number if that differs; the node then restarts with it.
  std::function<void(uint32_t)> adopt_partitions;
  /// Called with the addresses that the node should hold connections to. Thread safe.
  std::function<void(std::vector<node_address>)> connect_to;
  /// Why the node has to end.
  std::shared_ptr<actors::node_failure> failure;
  /// The file of the authority that certificates are checked with; empty without TLS.
  std::filesystem::path authority_file;
  /// Certificates that others are shown, and the authority's: somebody has to replace them in time.
  std::vector<std::filesystem::path> certificates;
  /// Which partitions have no leader, as far as this node sees.
  std::shared_ptr<leader_watch> leaders;
  /// The background jobs that keep failing.
  std::shared_ptr<job_board> jobs = std::make_shared<job_board>();
  std::shared_ptr<problem_board> problems = std::make_shared<problem_board>();
  /// The data directory whose free space is watched. Empty unless this is a real server.
  std::filesystem::path watched_directory;
  std::shared_ptr<gateway_link> gateway = std::make_shared<gateway_link>();
  /// For the status.
  std::function<void(NodeStatus&)> describe;
  /// At every tick.
  std::function<void(int64_t now_ms)> at_tick;
  int64_t tick_ms = 100;
};

} // namespace touchline::cluster
