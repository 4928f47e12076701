#include "actors/runtime/partitions/outcome_queue.hpp"

namespace touchline::actors {

namespace {

/// A leader that has been replaced without knowing it could refuse a command, or find nothing to
/// change, because of outdated state. Committing an empty batch proves that it still leads.
/// Throttled sign-ins are exempt, so that guessing passwords does not cause writes.
bool needs_proof_of_leadership(const pending_outcome& entry) {
  return entry.from_outside && !entry.reply.repeated && entry.reply.code != TOO_MANY_ATTEMPTS
         && !is_read_message(entry.number);
}

} // namespace

void outcome_queue::add(pending_outcome&& entry, storage::write_batch&& batch) {
  // The outcome is queued first, so that its caller is refused if the log has stopped.
  entry.ticket = commits_.next();
  queue_.push_back(std::move(entry));
  commits_.submit(std::move(batch));
}

bool outcome_queue::hold_if_needed(pending_outcome& entry, bool is_linearizable,
                                   bool is_state_durable) {
  if (is_linearizable && entry.from_outside && is_read_message(entry.number)) {
    metrics_.linearizable_reads->inc();
    if (commits_.is_shared()) {
      // A majority accepts the next batch after the read has arrived, so no other leader can have
      // committed anything before the read began. A batch in progress would not prove that.
      entry.ticket = commits_.next();
      queue_.push_back(std::move(entry));
      // Otherwise a commit notice is due, and all reads that arrive until then share one batch.
      if (commits_.durable() == commits_.last())
        request_confirmation();
      return true;
    }
  }
  if (needs_proof_of_leadership(entry) && commits_.is_shared()) {
    add(std::move(entry), {});
    return true;
  }
  entry.ticket = is_state_durable ? 0 : commits_.last();
  if (entry.ticket <= commits_.durable())
    return false;
  queue_.push_back(std::move(entry));
  return true;
}

bool outcome_queue::has_ready() const {
  return !queue_.empty()
         && queue_.front().ticket
              <= (queue_.front().is_read_at_once() ? commits_.applied() : commits_.durable());
}

pending_outcome outcome_queue::take() {
  auto entry = std::move(queue_.front());
  queue_.pop_front();
  return entry;
}

void outcome_queue::confirm_waiting_reads() {
  if (!queue_.empty() && queue_.front().ticket > commits_.last())
    request_confirmation();
}

void outcome_queue::request_confirmation() {
  metrics_.read_confirmations->inc();
  commits_.submit_barrier();
}

void outcome_queue::refuse_all(const refusal& why) {
  for (auto& x : queue_)
    if (x.from_outside)
      x.from.refuse(x.reply.id, why);
}

} // namespace touchline::actors
