// The part of a partition that archives; see archiver.hpp.
#include "actors/runtime/partitions/partition_actor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/revision.hpp"

#include <caf/send.hpp>

#include <spdlog/spdlog.h>

namespace touchline::actors {

namespace {

/// Requests to archive everything that may wait for the same pass.
constexpr size_t max_archive_waiters = 16;

answer archiving_answer(const refusal& why) {
  return {{}, why.code, why.text, {}, 0, false};
}

} // namespace

void partition_actor::continue_archiving() {
  if (!open_ || failed_ || !environment_.routes->uses_archive())
    return;
  continue_redaction();
  if (archiver_.has_archived_everything(applied_ticket_))
    for (auto& waiting : std::exchange(archive_waiters_, {}))
      waiting.deliver(archiving_answer({OK, {}}));
  // A pass can forget command ids, which a doubted time must not cause.
  const auto reached_ms = environment_.entities->time->read().earliest_ms();
  auto request = archiver_.next(now_ms(), reached_ms, applied_ticket_);
  if (request)
    plan_archive_step(std::move(*request));
}

void partition_actor::plan_archive_step(storage::archive_request request) {
  run_in_background(
    [self = caf::actor{this}, store = environment_.entities->store, asked = std::move(request)] {
      caf::anon_send(self, archiving_planned{store->plan_archiving(asked)});
    });
}

void partition_actor::hurry_archiving() {
  // A barrier, so that the replica applies what was submitted without its usual delay.
  submit({});
  archiver_.hurry(last_ticket_);
}

void partition_actor::take_archive_step(archiving_planned& planned) {
  if (failed_)
    return;
  auto& metrics = *environment_.metrics;
  const auto is_of_redaction = redaction_ && redaction_->is_planning;
  if (!planned.step && is_of_redaction)
    return note_redaction_step(planned, 0);
  if (!planned.step) {
    spdlog::warn("partition {} cannot archive: {}", index_, planned.step.error().text);
    metrics.archive_failures->inc();
    archiver_.failed(now_ms());
    for (auto& waiting : std::exchange(archive_waiters_, {}))
      waiting.deliver(archiving_answer(to_refusal(planned.step.error())));
    return;
  }
  auto& step = *planned.step;
  for (const auto& error : step.damage)
    spdlog::error("partition {} cannot archive: {}", index_, error.text);
  metrics.archive_failures->inc(static_cast<int64_t>(step.damage.size()));
  metrics.archived_records->inc(static_cast<int64_t>(step.records));
  metrics.deleted_entities->inc(static_cast<int64_t>(step.deleted.size()));
  for (const auto& id : step.dropped_letters)
    letters_.remove(id);
  const auto writes = !step.batch.empty();
  if (writes) {
    submit(std::move(step.batch));
    // A barrier, so that the replica applies the batch without its usual delay.
    submit({});
  }
  if (is_of_redaction)
    note_redaction_step(planned, writes ? last_ticket_ : 0);
  else
    archiver_.planned(step, writes ? last_ticket_ : 0, now_ms());
  continue_archiving();
}

caf::response_promise partition_actor::archive_everything() {
  auto promise = make_response_promise();
  if (!environment_.routes->uses_archive()) {
    promise.deliver(archiving_answer(needs_finished_upgrade("archiving")));
  } else if (archive_waiters_.size() >= max_archive_waiters) {
    promise.deliver(archiving_answer({OVERLOADED, "Archiving is already running. Retry later."}));
  } else {
    archive_waiters_.push_back(promise);
    // Records that are committed must be in the store before the pass reads it.
    submit({});
    archiver_.archive_everything(last_ticket_);
  }
  return promise;
}

} // namespace touchline::actors
