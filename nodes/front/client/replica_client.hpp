// A gateway's questions to the replicas, through the node that it runs beside.
#pragma once

#include "nodes/front/client/thread_pool.hpp"

#include <tl/expected.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>

namespace touchline::cluster {
class ReplicaAnswer;
class ReplicaRead;
struct replica_reads;
} // namespace touchline::cluster

namespace touchline::front {

/// Questions of one gateway that may be under way. One more goes to the leader.
inline constexpr std::size_t max_replica_questions = 4'096;

/// Why no replica has answered.
enum class replica_failure : uint8_t {
  ask_leader,
  /// There is no leader either, or the gateway is closing.
  unavailable
};

/// Thread safe.
class replica_client {
public:
  using outcome = tl::expected<cluster::ReplicaAnswer, replica_failure>;
  using callback = std::function<void(const outcome&)>;

  /// Replicas that have had no leader for longer than `max_stale_ms` do not answer. Callbacks run
  /// on `pool`, which must outlive the client and have no other queue.
  replica_client(std::shared_ptr<const cluster::replica_reads> reads, thread_pool& pool,
                 int64_t max_stale_ms);
  replica_client(const replica_client&) = delete;
  replica_client& operator=(const replica_client&) = delete;
  ~replica_client() { close(); }

  /// Fails the questions that are under way, and all later ones.
  void close();

  /// `done` is called once, at once or on the client's own thread. It must not block.
  void ask(uint32_t partition, cluster::ReplicaRead question, callback done);

  /// How stale the last stale answer was, if it arrived after `time`; otherwise 0. For responses
  /// that are made of many answers.
  int64_t staleness_since(std::chrono::steady_clock::time_point time) const;

  /// Whether a partition has had no leader for longer than an election takes.
  bool is_lost(uint32_t partition) const;

  /// Whether every partition has a leader at this moment.
  bool are_all_led() const;

  /// The id of the gateway's node.
  uint32_t node() const;

private:
  /// Outlives the client while the node has questions of it.
  struct shared_state;

  const std::shared_ptr<const cluster::replica_reads> reads_;
  const int64_t max_stale_ms_;
  const std::shared_ptr<shared_state> state_;
};

} // namespace touchline::front
