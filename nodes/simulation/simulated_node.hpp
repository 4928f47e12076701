// One node of a simulated cluster: a disk that outlives it, clocks of its own, and what a process
// is made of, from its writer to its entities. It has no thread: the cluster runs its actors, and
// says when a sync is over.
#pragma once

#include "actors/runtime/runtime.hpp"
#include "nodes/cluster/health/clock_watch.hpp"
#include "nodes/cluster/replicas/replica_actor.hpp"
#include "nodes/simulation/cluster_observer.hpp"
#include "nodes/simulation/simulated_clock.hpp"
#include "nodes/simulation/simulated_network.hpp"
#include "storage/streams/memory_store.hpp"

#include <caf/actor_system.hpp>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <vector>

namespace touchline::simulated {

class simulated_node;

/// What all nodes of a simulation share.
struct surroundings {
  caf::actor_system* system = nullptr;
  timeline* time = nullptr;
  dice* chance = nullptr;
  trace* seen = nullptr;
  simulated_network* network = nullptr;
  /// Null for none.
  cluster_observer* observer = nullptr;
  uint32_t partitions = 1;
  cluster::replica_options replica;
  actors::runtime_options runtime;
  actors::entity_kinds kinds{{}};
  /// Of each node's disk; 0: none.
  size_t journal_bytes = 0;
  /// By number; the first place is empty.
  std::vector<std::unique_ptr<simulated_node>> nodes;
  /// Names commands and answers on their way, never two of them.
  uint64_t last_token = 0;
  /// Each node wants the first replica of a partition to lead it.
  bool balanced = true;
  /// Nodes look whether their data directories are those that the others know.
  bool guarded = true;
  /// See cluster_options.
  bool compares_histories = true;
  bool doubts_clocks = false;
  bool relays = true;
  /// Whether the upgrade to store format 7 is finished.
  bool uses_archive = true;
  /// Names the starts of nodes.
  uint64_t last_mark = 0;
  /// Claims to be the node whose id it has, while it is up. Its place is behind those of the nodes.
  std::unique_ptr<simulated_node> twin;
  /// Called when a node is to begin anew with an empty disk.
  std::function<void(uint32_t node)> renew;

  /// Where a message for a node arrives: of two that claim to be that node, at either.
  simulated_node& reached_as(uint32_t node) const;
  /// Told what the replicas of a node tell.
  std::function<void(uint32_t node, const cluster::replica_news&)> heard;
};

/// How long a sync takes.
struct disk_speed {
  int64_t min_us = 200;
  int64_t max_us = 2'000;
};

class simulated_node {
public:
  /// `place` is where it is in the network, and who it is as long as nothing else is said.
  simulated_node(surroundings& around, uint32_t place);
  simulated_node(const simulated_node&) = delete;
  simulated_node& operator=(const simulated_node&) = delete;
  ~simulated_node();

  uint32_t id() const noexcept { return id_; }
  uint32_t place() const noexcept { return place_; }
  /// As which it is a member of groups.
  consensus::server_id server() const { return consensus::server_id_of(id_, incarnation_); }
  /// The same, as it would join.
  cluster::Node self() const;
  storage::memory_store& disk() noexcept { return *disk_; }
  const storage::memory_store& disk() const noexcept { return *disk_; }
  simulated_clock& clock() noexcept { return clock_; }
  void set_disk_speed(const disk_speed& x) { speed_ = x; }

  // -- life ---------------------------------------------------------------------------------------

  /// Begins a life from what is on the disk; on an empty one all groups are born. False when the
  /// disk takes nothing: it has to be tried again.
  bool start(bool accepts_loss = false);

  /// While it is down: another disk with the same data directory, of whatever age.
  void put_in(std::unique_ptr<storage::memory_store> disk);

  /// Whether its disk may lack what it had acknowledged: until it begins anew with an empty one.
  bool has_old_disk() const noexcept { return has_old_disk_; }

  /// Whether the partition's group has this node as a member, as far as this node knows.
  bool is_member(uint32_t partition) const { return !expelled_from_.contains(partition); }

  /// Counts the old disk as the node's own: nobody may be able to tell that it is old.
  void trust_disk() noexcept { has_old_disk_ = false; }

  /// While it is down: an empty disk, on which the node is another member than before.
  void put_in_empty();

  /// While it is down: it claims to be another node from now on, with an image of that one's disk.
  void pretend(const simulated_node& other, const storage::memory_store& image);

  /// Tells its replicas where the cluster wants them.
  void place_replicas();

  bool is_up() const noexcept { return life_ && !life_->ending; }

  /// Whether it is up, or has crashed and still needs `bury`.
  bool has_process() const noexcept { return life_ != nullptr; }

  /// The process ends here and now: what its writer had not synced is lost, and so many in a
  /// thousand of the messages on their way. Its actors are gone when they have been run, and then
  /// `bury` takes the rest.
  void crash(uint32_t loss_permille);
  void bury();

  // -- what the cluster does for it ---------------------------------------------------------------

  /// Begins a sync when something waits for one and none is under way.
  void pump_disk();

  /// Nothing waits for the disk.
  bool disk_is_idle() const;

  // -- traffic ------------------------------------------------------------------------------------

  /// A command or read from outside, at this node, whoever leads its partition.
  void take_command(header head, uint32_t number,
                    const std::shared_ptr<const google::protobuf::Message>& body,
                    std::function<void(const answer&)> reply);

  // -- looking inside -----------------------------------------------------------------------------

  /// Asks a replica; not answered when it ends before.
  void ask_status(uint32_t partition, std::function<void(const cluster::ReplicaStatus&)> then);

  /// Asks a partition that is led here; false when none is.
  bool ask_activity(uint32_t partition, std::function<void(const actors::activity&)> then);

  /// How often a replica has begun to copy the content of its partition, in all lives.
  uint32_t copies(uint32_t partition) const {
    auto at = copies_.find(partition);
    return at == copies_.end() ? 0 : at->second;
  }

  /// Only of a node that is up.
  actors::runtime& runtime() noexcept { return *life_->runtime; }
  caf::actor replica(uint32_t partition) const { return life_->replicas->at(partition); }
  /// Whether a conflict stops the replica.
  bool is_stopped(uint32_t partition) const {
    return life_->environment->histories->is_stopped(partition);
  }

private:
  struct network_of_node;
  struct log_of_node;

  /// A command that somebody at this node waits for.
  using waiting = std::unordered_map<uint64_t, std::function<void(const answer&)>>;

  /// From a start to a crash.
  struct life {
    std::shared_ptr<cluster::replica_table> replicas = std::make_shared<cluster::replica_table>();
    std::shared_ptr<cluster::proposal_queues> queues = std::make_shared<cluster::proposal_queues>();
    /// Null if the node trusts every time.
    std::unique_ptr<cluster::clock_watch> clock;
    std::unique_ptr<storage::writer> writer;
    std::unique_ptr<actors::commit_log> log;
    std::unique_ptr<actors::runtime> runtime;
    std::shared_ptr<cluster::replica_environment> environment;
    /// Takes the answers of partitions.
    caf::actor gateway;
    /// Takes what is for the partitions that another node leads.
    std::vector<caf::actor> links;
    caf::actor guard;
    /// Which start of the node this is, and those of others that may be listened to.
    cluster::Life start;
    std::set<uint64_t> met;
    waiting answers;
    bool syncing = false;
    bool ending = false;
  };

  void birth();
  void make_links();
  void make_runtime();
  void make_replicas();
  void make_guard(bool accepts_loss);
  void stand_apart();
  void connection_changed(uint32_t node, bool is_lost);
  bool listens_to(uint64_t start) const;
  void ask_members(uint32_t peer, uint32_t partition, const caf::actor& asker);
  void heard(const cluster::replica_news& news);

  void deliver(const caf::actor& to, header head, uint32_t number,
               const google::protobuf::Message& body, std::function<void(const answer&)> reply);
  void forward(uint32_t peer, const caf::message& content, const caf::strong_actor_ptr& sender);
  void acknowledge(uint32_t peer, const actors::acknowledgements& x);
  void take_message(uint32_t peer, const caf::message& content, uint64_t token);
  void take_acknowledgements(const actors::acknowledgements& x);
  void answered(const answer& x);
  void give_content(uint32_t asker, uint32_t partition, const cluster::ContentQuery& query);

  surroundings& around_;
  uint32_t place_;
  uint32_t id_;
  uint32_t incarnation_ = 1;
  std::unique_ptr<storage::memory_store> disk_ = std::make_unique<storage::memory_store>();
  bool has_old_disk_ = false;
  std::set<uint32_t> expelled_from_;
  simulated_clock clock_;
  disk_speed speed_;
  uint64_t lives_ = 0;
  std::map<uint32_t, uint32_t> copies_;
  std::shared_ptr<life> life_;
};

} // namespace touchline::simulated
