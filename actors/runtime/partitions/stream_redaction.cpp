#include "actors/runtime/partitions/stream_redaction.hpp"

#include "actors/runtime/entities/redaction_editor.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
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

redaction_verdict stream_redaction::screen(const header& head, waiting_message& message) {
  const auto number = number_of_message(message.content);
  const auto is_request = number == number_of<EntityRedact> && loads_.is_loader(head.to);
  const auto is_of_erasure = is_request || number == number_of<ErasureOrder>;
  redaction_verdict out{.is_taken = true};
  if (is_of_erasure && !scope_.routes.uses_archive()) {
    out.refused = needs_finished_upgrade("erasure");
  } else if (is_request) {
    out.refused = begin(head, message);
    out.has_begun = !out.refused;
  } else if (!job_ || head.to != address() || (head.from == head.to && !job_->is_drained)) {
    out.is_taken = false;
  } else if (job_->held.size() < scope_.options.max_waiting_messages) {
    job_->held.push_back(std::move(message));
  } else {
    out.refused = {OVERLOADED, "Too many messages are queued for " + head.to + ". Retry shortly."};
  }
  return out;
}

std::optional<refusal> stream_redaction::begin(const header& head, waiting_message& request) {
  const auto& message = dynamic_cast<const EntityRedact&>(*body_of_message(request.content));
  const auto& target = message.address();
  if (target.empty() || !scope_.owns(target))
    return refusal{INVALID_ARGUMENT, "The entity \"" + target + "\" is not in this partition."};
  if (job_)
    return refusal{UNAVAILABLE, "Another entity's records are being rewritten. Retry shortly."};
  if (const auto* lock = loads_.lock_of(target))
    return tenant_locked(lock->tenant());
  Record closing;
  *closing.mutable_cause() = to_cause(head, number_of<EntityRedact>);
  closing.set_handled_ms(scope_.time.now_ms());
  closing.set_node(node_);
  job_ = {.id = head.id,
          .from = std::move(request.from),
          .rewrite = rewrite_for(message, std::move(closing)),
          .drain_until_ms = scope_.time.steady_ms() + max_redaction_drain_ms};
  return std::nullopt;
}

redaction_step stream_redaction::next_step(bool is_in_memory, bool is_sending) {
  if (job_->ticket > commits_.applied() || job_->is_planning)
    return {};
  if (job_->is_finished)
    return {.outcome = refusal{OK, {}}};
  if (!job_->is_drained)
    return drain(is_in_memory, is_sending);
  auto request = archiver_.interrupt(scope_.time.now_ms(), commits_.applied());
  if (!request)
    return {};
  job_->is_planning = true;
  request->rewrite = job_->rewrite;
  return {.plan = std::move(request)};
}

/// Once the entity's messages are acknowledged, their receivers have recorded them, so no copy of
/// the person is on its way to an entity that has already been checked.
redaction_step stream_redaction::drain(bool is_in_memory, bool is_sending) {
  job_->is_drained = !is_in_memory && !is_sending;
  if (job_->is_drained)
    await_store();
  else if (scope_.time.steady_ms() > job_->drain_until_ms)
    return {.outcome
            = refusal{UNAVAILABLE, address() + " is still sending messages. Retry shortly."}};
  return {.must_unload = is_in_memory};
}

std::optional<refusal> stream_redaction::note_planned(
  const storage::result<storage::archive_step>& step, uint64_t ticket) {
  archiver_.resume(ticket);
  job_->is_planning = false;
  job_->ticket = ticket;
  if (!step)
    return to_refusal(step.error());
  job_->is_finished = step->at_end;
  if (ticket == 0 && !step->at_end)
    return refusal{UNAVAILABLE, address() + " cannot be archived yet. Retry shortly."};
  return std::nullopt;
}

} // namespace touchline::actors
