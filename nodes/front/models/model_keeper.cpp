#include "nodes/front/models/model_keeper.hpp"

#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace touchline::front {

namespace {

/// How long one query, or the background work, may read entities before the next gets its turn.
constexpr int64_t model_turn_ms = 20;
/// The same for long work while new queries wait.
constexpr int64_t short_model_turn_ms = 2;

/// A new leader's log seems shorter for a moment. One that stays so was recovered from a copy.
constexpr int64_t shorter_log_timeout_ms = 5'000;

constexpr int64_t leader_change_ms = 2'000;
constexpr std::chrono::milliseconds leader_poll_pause{20};

int64_t keeper_time_ms() {
  return actors::system_clock().steady_ms();
}

std::map<uint32_t, uint64_t> indexes_in(const cluster::TailBatch& batch) {
  std::map<uint32_t, uint64_t> out;
  for (const auto& x : batch.cursor())
    out[x.partition()] = x.index();
  return out;
}

bool has_reached(const std::map<uint32_t, uint64_t>& indexes,
                 const std::map<uint32_t, uint64_t>& target) {
  return std::ranges::all_of(target, [&indexes](const auto& x) {
    const auto own = indexes.find(x.first);
    return own != indexes.end() && own->second >= x.second;
  });
}

} // namespace

// -- any thread -----------------------------------------------------------------------------------

void model_keeper::start() {
  thread_ = std::thread{[this] { run(); }};
}

void model_keeper::close() {
  {
    const std::lock_guard guard{mutex_};
    is_closed_ = true;
  }
  woken_.notify_one();
  if (thread_.joinable())
    thread_.join();
}

void model_keeper::ask(query run, failure_callback fail) {
  const bool has_leaders = !follows_logs_ || !access_.partition_without_leader();
  std::unique_lock guard{mutex_};
  const bool is_full = waiting_ >= max_model_queries;
  if (is_full || is_closed_ || !has_leaders) {
    guard.unlock();
    ++refused_;
    return fail(is_full ? wrong(OVERLOADED, server_busy())
                        : wrong(UNAVAILABLE, records_unavailable()));
  }
  ++waiting_;
  arrived_.push_back({std::move(run), std::move(fail), keeper_time_ms() + model_query_timeout_ms});
  has_arrivals_ = true;
  guard.unlock();
  woken_.notify_one();
}

void model_keeper::show_metrics(caf::actor_system& system) const {
  nodes::show_gauge(system, "front-model-entries",
                    "Entries that the gateway's read models hold in memory.", entries_);
  nodes::show_gauge(system, "front-model-stale-keys",
                    "Keys that the read models have yet to read from the store.", stale_keys_);
  nodes::show_gauge(system, "front-model-queries-waiting", "Queries that wait for a read model.",
                    waiting_);
  nodes::show_total(system, "front-model-queries-refused",
                    "Queries of read models that were refused.", refused_);
  nodes::show_total(system, "front-model-builds",
                    "Times that the read models were built: at the start, and after a gap.",
                    builds_);
  nodes::show_total(system, "front-model-updates",
                    "Entities that the read models have read from the store.", updates_);
}

// -- queries --------------------------------------------------------------------------------------

void model_keeper::run() {
  std::deque<waiting_query> fresh;
  int64_t next_poll_ms = 0;
  for (bool is_busy = true; take_queries(fresh, is_busy);) {
    if (!fresh.empty() || !is_busy || keeper_time_ms() >= next_poll_ms) {
      if (!(follows_logs_ ? catch_up() : expire_models(!fresh.empty()))) {
        refuse_all(fresh);
        is_busy = false;
        continue;
      }
      next_poll_ms = keeper_time_ms() + model_poll_ms;
    }
    for (auto& x : fresh) {
      begin_turn(false);
      if (!attempt(x))
        unfinished_.push_back(std::move(x));
    }
    fresh.clear();
    is_busy = work();
    uint64_t entries = 0;
    uint64_t stale = 0;
    for (const auto* model : models_) {
      entries += model->size();
      stale += model->stale_.size();
    }
    entries_ = entries;
    stale_keys_ = stale;
  }
  refuse_all(fresh);
}

/// False when the keeper has closed.
bool model_keeper::take_queries(std::deque<waiting_query>& out, bool is_busy) {
  std::unique_lock guard{mutex_};
  if (!is_busy)
    woken_.wait_for(guard, std::chrono::milliseconds{model_poll_ms},
                    [this] { return is_closed_ || !arrived_.empty(); });
  out.swap(arrived_);
  has_arrivals_ = false;
  return !is_closed_;
}

/// Whether the query has been answered or refused.
bool model_keeper::attempt(waiting_query& x) {
  has_failed_ = false;
  if (x.run()) {
    --waiting_;
    return true;
  }
  if (!has_failed_ && keeper_time_ms() < x.deadline_ms)
    return false;
  refuse(x);
  return true;
}

void model_keeper::refuse(const waiting_query& x) {
  --waiting_;
  ++refused_;
  x.fail(wrong(UNAVAILABLE, records_unavailable()));
}

void model_keeper::refuse_all(std::deque<waiting_query>& queries) {
  for (auto* all : {&queries, &unfinished_})
    for (const auto& x : std::exchange(*all, {}))
      refuse(x);
}

/// One turn for the unfinished queries, or else for the background. True if there is more to do.
bool model_keeper::work() {
  begin_turn(true);
  if (unfinished_.empty() && !follows_logs_)
    return false;
  if (unfinished_.empty()) {
    has_failed_ = false;
    const auto now_ms = keeper_time_ms();
    return !std::ranges::all_of(models_, [now_ms](auto* x) { return x->refresh_due(now_ms); })
           && !has_failed_;
  }
  for (bool is_done = true; is_done && !unfinished_.empty();) {
    auto next = std::move(unfinished_.front());
    unfinished_.pop_front();
    is_done = attempt(next);
    if (!is_done)
      unfinished_.push_back(std::move(next));
  }
  return true;
}

void model_keeper::begin_turn(bool yields_to_queries) {
  turn_began_ms_.reset();
  yields_to_queries_ = yields_to_queries;
}

bool model_keeper::has_time() {
  const auto now_ms = keeper_time_ms();
  if (!turn_began_ms_)
    turn_began_ms_ = now_ms;
  const bool yields = yields_to_queries_ && has_arrivals_;
  return now_ms - *turn_began_ms_ < (yields ? short_model_turn_ms : model_turn_ms);
}

bool model_keeper::note_failure() {
  has_failed_ = true;
  return false;
}

/// Models outlive their time while a query is still reading them, up to its timeout.
bool model_keeper::expire_models(bool has_queries) {
  if (keeper_time_ms() < expires_ms_ + (unfinished_.empty() ? 0 : model_query_timeout_ms))
    return true;
  if (std::exchange(expires_ms_, 0) != 0)
    for (auto* model : models_) {
      model->clear();
      model->stale_.clear();
    }
  if (!has_queries && unfinished_.empty())
    return true;
  if (!std::ranges::all_of(models_, &read_model::restart))
    return false;
  expires_ms_ = keeper_time_ms() + model_lifetime_ms;
  return true;
}

// -- the logs -------------------------------------------------------------------------------------

/// Tells the models of everything that is committed now.
bool model_keeper::catch_up() {
  // A query without cursors finds the ends of the logs.
  auto ends = access_.tail({});
  // A change of leader is no reason to refuse a list.
  for (const auto until_ms = keeper_time_ms() + leader_change_ms;
       ends && !ends->missing_partition().empty() && keeper_time_ms() < until_ms && !is_closed_
       && !access_.partition_without_leader();
       ends = access_.tail({}))
    std::this_thread::sleep_for(leader_poll_pause);
  if (!ends || !ends->missing_partition().empty())
    return false;
  const auto target = indexes_in(*ends);
  if (has_reached(target, seen_))
    ahead_since_ms_.reset();
  else if (!ahead_since_ms_)
    ahead_since_ms_ = keeper_time_ms();
  else if (keeper_time_ms() - *ahead_since_ms_ > shorter_log_timeout_ms)
    seen_.clear();
  if (!seen_.empty())
    return read_logs(target);
  wait_for_all_records(access_);
  seen_ = target;
  return restart_models();
}

bool model_keeper::read_logs(const log_indexes& target) {
  auto progress_ms = keeper_time_ms();
  while (!has_reached(seen_, target)) {
    cluster::TailQuery question;
    question.set_in_order(true);
    question.set_limit(cluster::max_tail);
    for (const auto* model : models_)
      for (const auto& kind : model->kinds_)
        question.add_kind(kind);
    for (const auto& [partition, index] : seen_) {
      auto& cursor = *question.add_cursor();
      cursor.set_partition(partition);
      cursor.set_index(index);
    }
    const auto batch = access_.tail(question);
    if (!batch || is_closed_)
      return false;
    if (batch->lost_entries() > 0) {
      // Entries are removed from a log only after the store has their effects. The changes that
      // were seen earlier, in other logs, may still be on their way there.
      wait_for_all_records(access_);
      if (!restart_models())
        return false;
    }
    deliver(*batch);
    const auto before = seen_;
    for (const auto& x : batch->cursor())
      seen_[x.partition()] = x.index();
    if (seen_ != before)
      progress_ms = keeper_time_ms();
    else if (keeper_time_ms() - progress_ms > max_wait_for_records_ms)
      return false;
    else
      // A leader can commit an entry before its own disk has it.
      std::this_thread::sleep_for(std::chrono::milliseconds{1});
  }
  return true;
}

void model_keeper::deliver(const cluster::TailBatch& batch) {
  Record record;
  for (const auto& x : batch.record()) {
    const auto kind = kind_of(x.address());
    // A deletion or an erasure changes an entity without any event.
    const bool is_known = record.ParseFromString(x.record()) && !record.ends_entity()
                          && !actors::is_redaction(record);
    for (auto* model : models_)
      if (model->follows(kind) && (!is_known || model->is_affected_by(kind, record)))
        model->note_change(x.address(), x.position());
  }
}

bool model_keeper::restart_models() {
  ++builds_;
  if (!std::ranges::all_of(models_, &read_model::restart))
    seen_.clear();
  return !seen_.empty();
}

} // namespace touchline::front
