// The part of a partition that removes people from one entity's stored records; see
// docs/adr/0072-erasure.md. Meanwhile the entity is out of memory, and its messages wait.
#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/partitions/partition_actor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/revision.hpp"

namespace touchline::actors {

namespace {

/// How long an entity's messages wait for it to finish its work and have its own acknowledged.
constexpr int64_t max_redaction_drain_ms = 2'000;

storage::stream_rewrite rewrite_for(const EntityRedact& message, Record closing) {
  auto rewrite = rewrite_of(message);
  rewrite.make_record = [closing = std::move(closing)](uint64_t position) {
    auto record = closing;
    record.set_position(position);
    // One command can append several of these records.
    auto& cause = *record.mutable_cause();
    cause.set_id(cause.id() + '-' + std::to_string(position));
    cause.set_correlation(cause.id());
    record.mutable_answer();
    return record.SerializeAsString();
  };
  return rewrite;
}

} // namespace

bool partition_actor::is_taken_for_redaction(const header& head, waiting_message& message) {
  const auto number = number_of_message(message.content);
  const auto is_request = number == number_of<EntityRedact> && head.to == loader_address_;
  std::optional<refusal> refused;
  if ((is_request || number == number_of<ErasureOrder>)&&!environment_.routes->uses_archive()) {
    refused = needs_finished_upgrade("erasure");
  } else if (is_request) {
    refused = begin_redaction(head, message);
  } else if (!redaction_ || head.to != redaction_->rewrite.address
             || (head.from == head.to && !redaction_->is_drained)) {
    return false;
  } else if (redaction_->held.size() < options_.max_waiting_messages) {
    redaction_->held.push_back(std::move(message));
    return true;
  } else {
    refused = {OVERLOADED, "Too many messages are queued for " + head.to + ". Retry shortly."};
  }
  // A message from an entity is not acknowledged, so its sender delivers it again.
  if (refused && message.from_outside)
    answer_one(message.from, {head.id, refused->code, refused->text, {}, 0, false});
  return true;
}

std::optional<refusal> partition_actor::begin_redaction(const header& head,
                                                        waiting_message& request) {
  const auto& message = dynamic_cast<const EntityRedact&>(*body_of_message(request.content));
  const auto& address = message.address();
  if (address.empty() || environment_.routes->index_of(address) != index_)
    return refusal{INVALID_ARGUMENT, "The entity \"" + address + "\" is not in this partition."};
  if (redaction_)
    return refusal{UNAVAILABLE, "Another entity's records are being rewritten. Retry shortly."};
  if (const auto* lock = find_lock(locks_, policy().tenant_of(address)))
    return tenant_locked(lock->tenant());
  Record closing;
  *closing.mutable_cause() = to_cause(head, number_of<EntityRedact>);
  closing.set_handled_ms(environment_.entities->time->now_ms());
  closing.set_node(environment_.entities->node);
  redaction_ = {.id = head.id,
                .from = std::move(request.from),
                .rewrite = rewrite_for(message, std::move(closing)),
                .drain_until_ms = now_ms() + max_redaction_drain_ms};
  continue_redaction();
  return std::nullopt;
}

void partition_actor::continue_redaction() {
  if (!redaction_ || failed_ || redaction_->ticket > applied_ticket_ || redaction_->is_planning)
    return;
  auto& job = *redaction_;
  if (job.is_finished)
    return end_redaction({OK, {}});
  if (!job.is_drained)
    return drain_for_redaction(job);
  auto request = archiver_.interrupt(environment_.entities->time->now_ms(), applied_ticket_);
  if (!request)
    return;
  job.is_planning = true;
  request->rewrite = job.rewrite;
  plan_archive_step(std::move(*request));
}

/// Once the entity's messages are acknowledged, their receivers have recorded them, so no copy of
/// the person is on its way to an entity that has already been checked.
void partition_actor::drain_for_redaction(pending_redaction& job) {
  const auto& address = job.rewrite.address;
  auto* active = find_slot(address);
  job.is_drained = !active && !outbox_.has_mark(address);
  if (!job.is_drained && now_ms() > job.drain_until_ms)
    return end_redaction({UNAVAILABLE, address + " is still sending messages. Retry shortly."});
  if (job.is_drained || (active && !passivate(*active) && active->unapplied > 0)) {
    // A barrier, so that the replica applies the entity's records without its usual delay.
    job.ticket = last_ticket_ + 1;
    submit({});
  }
}

void partition_actor::note_redaction_step(const archiving_planned& planned, uint64_t ticket) {
  if (!redaction_)
    return;
  archiver_.resume(ticket);
  redaction_->is_planning = false;
  redaction_->ticket = ticket;
  if (!planned.step)
    return end_redaction(to_refusal(planned.step.error()));
  redaction_->is_finished = planned.step->at_end;
  if (ticket == 0 && !planned.step->at_end)
    return end_redaction(
      {UNAVAILABLE, redaction_->rewrite.address + " cannot be archived yet. Retry shortly."});
  continue_redaction();
}

void partition_actor::end_redaction(const refusal& outcome) {
  auto ended = std::exchange(redaction_, std::nullopt);
  if (!ended)
    return;
  archiver_.note_record();
  // The dispatcher's copies of its pending effects still name the person.
  refresh_effects(ended->rewrite.address);
  request_effects();
  answer reply{ended->id, outcome.code, outcome.text, {}, 0, false};
  count(number_of<EntityRedact>, reply);
  answer_one(ended->from, std::move(reply));
  for (auto& message : ended->held) {
    const auto content = message.content;
    deliver_to_entity(content.get_as<header>(0), std::move(message));
  }
}

} // namespace touchline::actors
