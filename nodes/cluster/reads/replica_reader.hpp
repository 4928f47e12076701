// Answers reads from a node's replicas, whether they lead or follow, on a thread of its own. The
// reads of a partition that wait together form a round, which asks the leader for its commit index
// once. See docs/adr/0077-reads-from-replicas.md.
#pragma once

#include "messages/runtime/loading.hpp"
#include "nodes/cluster/node_environment.hpp"
#include "nodes/cluster/reads/entity_copies.hpp"
#include "nodes/cluster/reads/replica_reads.hpp"
#include "nodes/cluster/reads/unapplied_changes.hpp"

#include <caf/event_based_actor.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::cluster {

/// Reads that may wait on one node. One more goes to the leader.
inline constexpr std::size_t max_waiting_replica_reads = 4'096;

/// How long a replica may take to reach the leader's commit index. Its reads then go to the leader.
inline constexpr int64_t replica_catch_up_ms = 500;

/// To be spawned `caf::detached`. Takes `replica_question`, and each new `ClusterMap`.
class replica_reader : public caf::event_based_actor {
public:
  replica_reader(caf::actor_config& config, std::shared_ptr<const node_environment> environment,
                 actors::entity_kinds kinds);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.replica-reader"; }

private:
  /// What the replica must know to be committed.
  struct commit_target {
    /// 0 if this node leads.
    uint64_t term = 0;
    uint64_t index = 0;
  };

  struct round {
    std::vector<replica_question> reads = {};
    int64_t began_ms = 0;
    /// When the present wait ends.
    int64_t until_ms = 0;
    /// Nothing if no leader has answered.
    std::optional<commit_target> target = {};
    /// Set once the replica knows enough: the entry that its store must have.
    std::optional<uint64_t> needed = {};
  };

  struct partition_reads {
    std::vector<replica_question> waiting;
    /// Has no reads between rounds.
    round current;
    unapplied_changes changes;
    std::string loader;
  };

  void take(replica_question question, bool may_forward);
  void forward(const replica_question& question, std::size_t attempt);
  void begin_round(uint32_t partition);
  bool knows_leader(uint32_t partition) const;
  void ask_leader(uint32_t partition);
  void poll(uint32_t partition, uint64_t apply_to = 0);
  void poll_again(uint32_t partition);
  void take_progress(uint32_t partition, const replica_progress& progress);
  bool is_settled(uint32_t partition, const replica_progress& progress);
  uint64_t needed_entry(uint32_t partition, const replica_progress& progress) const;
  void answer_round(uint32_t partition, const replica_progress& progress);
  tl::expected<ReplicaAnswer, refusal> read(uint32_t partition, const ReplicaRead& question,
                                            const TenantLocks& locks, uint64_t content_version);
  void fail_round(uint32_t partition, const std::string& why);
  void end_round(uint32_t partition);
  void count(std::string_view outcome);

  int64_t now_ms() const { return environment_->time->steady_ms(); }

  std::shared_ptr<const node_environment> environment_;
  entity_copies copies_;
  /// The newest purge when `copies_` was last emptied.
  uint64_t purge_ = 0;
  std::vector<partition_reads> partitions_;
  std::size_t waiting_ = 0;
  ClusterMap map_;
  /// By node: until when no reads are forwarded to it.
  std::map<uint32_t, int64_t> avoided_until_ms_;
};

} // namespace touchline::cluster
