#include "nodes/front/client/replica_client.hpp"

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/error.hpp"
#include "nodes/cluster/reads/replica_reads.hpp"

#include <caf/send.hpp>

#include <mutex>
#include <unordered_map>
#include <utility>

namespace touchline::front {

struct replica_client::shared_state {
  explicit shared_state(job_queue& queue) : callbacks{queue} {}

  /// The node can still answer after the client has closed, when the queue may no longer exist.
  void post(std::function<void()> job) {
    const std::lock_guard guard{mutex};
    if (!is_closed)
      callbacks.post(std::move(job));
  }

  /// Runs the callback of a question, unless `close` has.
  void finish(uint64_t number, const outcome& result) {
    std::unique_lock guard{mutex};
    const auto found = pending.extract(number);
    if (result && result->stale_ms() > 0) {
      last_stale_at = std::chrono::steady_clock::now();
      last_stale_ms = result->stale_ms();
    }
    guard.unlock();
    if (found)
      found.mapped()(result);
  }

  /// Sends every pending question to the leader.
  void finish_all() {
    std::unique_lock guard{mutex};
    auto all = std::exchange(pending, {});
    guard.unlock();
    for (const auto& [number, done] : all)
      done(tl::unexpected{replica_failure::ask_leader});
  }

  std::mutex mutex;
  std::unordered_map<uint64_t, callback> pending;
  uint64_t last_number = 0;
  bool is_closed = false;
  std::chrono::steady_clock::time_point last_stale_at;
  int64_t last_stale_ms = 0;
  /// Runs the callbacks, so that writing responses does not hold up the node's reader.
  job_queue& callbacks;
  const cluster::reader_stall::listener on_stall = [this] { post([this] { finish_all(); }); };
};

replica_client::replica_client(std::shared_ptr<const cluster::replica_reads> reads,
                               thread_pool& pool, int64_t max_stale_ms)
  : reads_{std::move(reads)},
    max_stale_ms_{max_stale_ms},
    state_{
      std::make_shared<shared_state>(pool.add_queue("replica-answers", max_replica_questions))} {
  pool.start_first_thread();
  if (reads_)
    reads_->stall->listen({state_, &state_->on_stall});
}

void replica_client::close() {
  std::unique_lock guard{state_->mutex};
  state_->is_closed = true;
  const auto pending = std::exchange(state_->pending, {});
  guard.unlock();
  state_->callbacks.close();
  for (const auto& [number, done] : pending)
    done(tl::unexpected{replica_failure::unavailable});
}

void replica_client::ask(uint32_t partition, cluster::ReplicaRead question, callback done) {
  std::unique_lock guard{state_->mutex};
  if (const bool is_closed = state_->is_closed;
      is_closed || state_->pending.size() >= max_replica_questions || reads_->stall->is_stalled()) {
    guard.unlock();
    return done(
      tl::unexpected{is_closed ? replica_failure::unavailable : replica_failure::ask_leader});
  }
  const auto number = ++state_->last_number;
  state_->pending.emplace(number, std::move(done));
  guard.unlock();
  question.set_max_stale_ms(max_stale_ms_);
  auto take = [state = state_, leaders = reads_->leaders, partition, number](cluster::Reply reply) {
    outcome result = tl::unexpected{replica_failure::ask_leader};
    if (reply.has_read())
      result = std::move(*reply.mutable_read());
    else if (reply.code() == static_cast<uint32_t>(DEADLINE_EXCEEDED)
             || leaders->is_lost(partition, actors::system_clock().steady_ms()))
      result = tl::unexpected{replica_failure::unavailable};
    // The queue has room for every pending question.
    state->post(
      [self = state.get(), number, result = std::move(result)] { self->finish(number, result); });
  };
  caf::anon_send(reads_->reader,
                 cluster::replica_question{partition, std::move(question), std::move(take)});
}

int64_t replica_client::staleness_since(std::chrono::steady_clock::time_point time) const {
  const std::lock_guard guard{state_->mutex};
  return state_->last_stale_at >= time ? state_->last_stale_ms : 0;
}

bool replica_client::is_lost(uint32_t partition) const {
  return reads_->leaders->is_lost(partition, actors::system_clock().steady_ms());
}

bool replica_client::are_all_led() const {
  return reads_->leaders->are_all_led();
}

uint32_t replica_client::node() const {
  return reads_->node;
}

} // namespace touchline::front
