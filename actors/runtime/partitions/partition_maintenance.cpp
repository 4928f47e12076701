// Connects a partition's background jobs to its entities and its outbox: archiving, erasure,
// loading and rebuilding. Their state and rules are in archive_runner, stream_redaction,
// tenant_loads and sweep_queue.
#include "actors/runtime/partitions/partition_actor.hpp"
#include "actors/runtime/partitions/partition_recovery.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"

#include <caf/send.hpp>

namespace touchline::actors {

void partition_actor::run_in_background(std::function<void()> job) const {
  if (environment_.background)
    environment_.background(std::move(job));
  else
    job();
}

void partition_actor::continue_archiving() {
  if (!open_ || failed_ || !scope_.routes.uses_archive())
    return;
  continue_redaction();
  if (auto request = archiving_.next_request())
    plan_archive_step(std::move(*request));
}

void partition_actor::plan_archive_step(storage::archive_request request) {
  run_in_background([self = caf::actor{this}, store = &scope_.store, asked = std::move(request)] {
    caf::anon_send(self, archiving_planned{store->plan_archiving(asked)});
  });
}

void partition_actor::take_archive_step(archiving_planned& planned) {
  if (failed_)
    return;
  const auto is_of_redaction = redaction_.is_planning();
  if (!planned.step && is_of_redaction)
    return note_redaction_step(planned, 0);
  if (!planned.step)
    return archiving_.note_failure(planned.step.error());
  for (const auto& id : planned.step->dropped_letters)
    letters_.remove(id);
  const auto ticket = archiving_.commit(*planned.step);
  if (is_of_redaction)
    note_redaction_step(planned, ticket);
  else
    archiving_.passes().planned(*planned.step, ticket, now_ms());
  continue_archiving();
}

void partition_actor::continue_redaction() {
  if (!redaction_.is_running() || failed_)
    return;
  auto* active = entities_.find(redaction_.address());
  auto step = redaction_.next_step(active != nullptr, outbox_.has_mark(redaction_.address()));
  if (step.outcome)
    end_redaction(*step.outcome);
  else if (step.plan)
    plan_archive_step(std::move(*step.plan));
  else if (step.must_unload && active && !passivate(*active) && active->unapplied > 0)
    redaction_.await_store();
}

void partition_actor::note_redaction_step(const archiving_planned& planned, uint64_t ticket) {
  if (const auto failure = redaction_.note_planned(planned.step, ticket))
    end_redaction(*failure);
  else
    continue_redaction();
}

void partition_actor::end_redaction(const refusal& outcome) {
  auto ended = redaction_.end();
  archiving_.passes().note_record();
  // The dispatcher's copies of its pending effects still name the person.
  effects_.refresh(ended.rewrite.address);
  continue_waking();
  auto reply = plain_answer(ended.id, outcome);
  commands_.count(number_of<EntityRedact>, reply);
  commands_.answer_now(ended.from, std::move(reply));
  for (auto& message : ended.held)
    deliver_to_entity(std::move(message));
}

void partition_actor::finish_load() {
  const auto* applied = loads_.applied_load();
  if (failed_ || !applied)
    return;
  for (const auto& mark : applied->marks)
    if (const auto recovered = recover_messages_of(scope_, mark, outbox_); !recovered)
      return fail_upward(to_refusal(recovered.error()).code, recovered.error().text);
  auto load = loads_.take_load();
  for (const auto& x : load.deadlines)
    recover_deadline(x, deadlines_, effects_);
  for (const auto& address : load.entities)
    effects_.refresh(address);
  archiving_.passes().note_record();
  auto reply = plain_answer(load.id, {OK, {}});
  commands_.count(number_of<TenantLoad>, reply);
  commands_.answer_now(load.from, std::move(reply));
}

/// A scan starts only at a tick, which limits its cost.
void partition_actor::continue_sweeps(bool may_scan) {
  if (failed_)
    return;
  while (const auto address = sweeps_.take_next(entities_.size()))
    start_rebuild(*address);
  if (auto scan = sweeps_.advance(may_scan))
    run_in_background(
      [self = caf::actor{this}, next = std::move(*scan)] { caf::anon_send(self, next.read()); });
}

void partition_actor::start_rebuild(const std::string& address) {
  if (const auto blocked = why_blocked(options_, address))
    return sweeps_.skip(*blocked);
  if ((redaction_.is_running() && redaction_.address() == address) || loads_.lock_of(address))
    return sweeps_.skip(address + " is being erased or loaded. Try again later.");
  auto* x = entities_.find(address);
  if (!sweeps_.begin(address, x != nullptr))
    return;
  if (!x)
    return entities_.expire(activate(address, *scope_.kinds.find(kind_of(address)), true));
  x->must_rebuild = true;
  // It handles the messages that it already has, and is then started again.
  if (x->state == slot_state::running)
    ask_to_leave(*x);
}

void partition_actor::end_rebuild(const std::string& address, const std::string& error) {
  sweeps_.end(address, error);
  continue_sweeps(false);
}

} // namespace touchline::actors
