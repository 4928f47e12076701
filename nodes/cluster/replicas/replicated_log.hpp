// The way of a partition's batches to the replica of it that leads, and of what became of a
// replica's writes back to it.
#pragma once

#include "actors/runtime/partitions/commit_log.hpp"
#include "nodes/cluster/replicas/proposal_group.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"
#include "storage/writer.hpp"

#include <caf/actor.hpp>

#include <array>
#include <atomic>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// Partitions that a cluster can have at most: their number has 8 bits in tokens.
inline constexpr uint32_t max_partitions = 256;

/// The replicas of a node, by partition; null where it has none. Thread safe.
class replica_table {
public:
  caf::actor at(uint32_t partition) const {
    std::lock_guard guard{mutex_};
    return replicas_[partition];
  }
  void set(uint32_t partition, caf::actor replica) {
    std::lock_guard guard{mutex_};
    std::swap(replicas_[partition], replica);
  }
  std::vector<std::pair<uint32_t, caf::actor>> all() const;

private:
  mutable std::mutex mutex_;
  std::array<caf::actor, max_partitions> replicas_;
};

/// What waits to be proposed, by partition.
struct proposal_queues {
  struct queue {
    std::atomic<size_t> batches = 0;
    std::atomic<size_t> bytes = 0;
    /// The group has more than one member.
    std::atomic<bool> is_shared = true;
  };
  std::array<queue, max_partitions> at;
};

/// The log of the partitions that this node leads: gives their batches to their replicas.
class replicated_log final : public actors::commit_log {
public:
  replicated_log(std::shared_ptr<const replica_table> replicas,
                 std::shared_ptr<proposal_queues> queues, const replica_options& options)
    : replicas_{std::move(replicas)},
      queues_{std::move(queues)},
      options_{options} {}

  storage::submitted submit(uint64_t epoch, storage::write_batch&& batch,
                            storage::commit_token token) override;
  bool is_shared(uint32_t partition) const override { return queues_->at[partition].is_shared; }
  std::string last_error() const override { return "the replica has stopped"; }

private:
  std::shared_ptr<const replica_table> replicas_;
  std::shared_ptr<proposal_queues> queues_;
  replica_options options_;

  /// The last group that was sent for a partition, and to which replica.
  struct sent_group {
    std::mutex mutex;
    caf::actor_id replica = 0;
    std::weak_ptr<proposal_group> group;
  };
  std::array<sent_group, max_partitions> sent_;
};

/// The token of a replica's write.
struct write_token {
  static constexpr uint64_t make(uint32_t partition, uint8_t generation, uint64_t number) {
    return uint64_t{partition} << 56 | uint64_t{generation} << 48 | (number & 0xffff'ffff'ffff);
  }
  static constexpr uint32_t partition(uint64_t token) { return static_cast<uint32_t>(token >> 56); }
  static constexpr uint8_t generation(uint64_t token) { return token >> 48 & 0xff; }
  static constexpr uint64_t number(uint64_t token) { return token & 0xffff'ffff'ffff; }
};

/// Tells replicas what became of their writes: the listener of a writer that several replicas
/// share.
void tell_replicas(const replica_table& replicas, std::span<const storage::commit_token> tokens,
                   const storage::storage_error* error, bool journaled = false);

} // namespace touchline::cluster
