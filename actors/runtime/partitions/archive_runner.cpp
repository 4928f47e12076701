#include "actors/runtime/partitions/archive_runner.hpp"

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/revision.hpp"

#include <spdlog/spdlog.h>

namespace touchline::actors {

namespace {

/// Requests to archive everything that may wait for the same pass.
constexpr size_t max_archive_waiters = 16;

} // namespace

archive_runner::archive_runner(const partition_scope& scope, commit_queue& commits,
                               runtime_metrics& metrics)
  : scope_{scope},
    commits_{commits},
    metrics_{metrics},
    archiver_{scope.options, scope.index, scope.time.steady_ms()} {}

std::optional<storage::archive_request> archive_runner::next_request() {
  if (archiver_.has_archived_everything(commits_.applied()) && !waiters_.empty())
    answer_all({OK, {}});
  // A pass can forget command ids, which a doubted time must not cause.
  const auto reached_ms = scope_.time.read().earliest_ms();
  return archiver_.next(scope_.time.steady_ms(), reached_ms, commits_.applied());
}

uint64_t archive_runner::commit(storage::archive_step& step) {
  for (const auto& error : step.damage)
    spdlog::error("partition {} cannot archive: {}", scope_.index, error.text);
  metrics_.archive_failures->inc(static_cast<int64_t>(step.damage.size()));
  metrics_.archived_records->inc(static_cast<int64_t>(step.records));
  metrics_.deleted_entities->inc(static_cast<int64_t>(step.deleted.size()));
  if (step.batch.empty())
    return 0;
  commits_.submit(std::move(step.batch));
  return commits_.submit_barrier();
}

void archive_runner::note_failure(const storage::storage_error& error) {
  spdlog::warn("partition {} cannot archive: {}", scope_.index, error.text);
  metrics_.archive_failures->inc();
  archiver_.failed(scope_.time.steady_ms());
  answer_all(to_refusal(error));
}

void archive_runner::hurry() {
  archiver_.hurry(commits_.submit_barrier());
}

void archive_runner::archive_everything(caf::response_promise promise) {
  if (!scope_.routes.uses_archive()) {
    promise.deliver(plain_answer({}, needs_finished_upgrade("archiving")));
  } else if (waiters_.size() >= max_archive_waiters) {
    promise.deliver(plain_answer({}, {OVERLOADED, "Archiving is already running. Retry later."}));
  } else {
    waiters_.push_back(std::move(promise));
    // Records that are committed must be in the store before the pass reads it.
    archiver_.archive_everything(commits_.submit_barrier());
  }
}

void archive_runner::answer_all(const refusal& outcome) {
  for (auto& waiting : std::exchange(waiters_, {}))
    waiting.deliver(plain_answer({}, outcome));
}

} // namespace touchline::actors
