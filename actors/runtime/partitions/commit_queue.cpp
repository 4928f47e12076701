#include "actors/runtime/partitions/commit_queue.hpp"

#include <algorithm>

namespace touchline::actors {

commit_queue::commit_queue(commit_log& log, uint32_t partition, uint64_t incarnation,
                           uint64_t epoch, stop_handler on_stopped)
  : log_{log},
    partition_{partition},
    incarnation_{incarnation},
    epoch_{epoch},
    on_stopped_{std::move(on_stopped)} {}

storage::submitted commit_queue::offer(uint64_t ticket, storage::write_batch& batch) {
  const auto token = commit_ticket::make(partition_, incarnation_, ticket);
  const auto result = log_.submit(epoch_, std::move(batch), token);
  if (result == storage::submitted::stopped)
    on_stopped_("Storage has stopped: " + log_.last_error());
  return result;
}

uint64_t commit_queue::submit(storage::write_batch&& batch) {
  ++last_;
  if (!backlog_.empty() || offer(last_, batch) == storage::submitted::overloaded)
    backlog_.emplace_back(last_, std::move(batch));
  return last_;
}

void commit_queue::flush_backlog() {
  while (!backlog_.empty()
         && offer(backlog_.front().first, backlog_.front().second) == storage::submitted::queued)
    backlog_.pop_front();
}

bool commit_queue::is_own(const commit_notice& notice) const noexcept {
  // A token has room for only a part of the incarnation.
  return notice.incarnation == commit_ticket::incarnation(commit_ticket::make(0, incarnation_, 0));
}

void commit_queue::advance(const commit_notice& notice) noexcept {
  durable_ = std::max(durable_, notice.ticket);
  applied_ = std::max(applied_, notice.applied);
}

std::optional<uint64_t> commit_queue::take_applied_record() {
  if (!has_record_until(applied_))
    return std::nullopt;
  const auto slot = unapplied_.front().slot;
  unapplied_.pop_front();
  return slot;
}

bool commit_queue::has_record_until(uint64_t ticket) const noexcept {
  return !unapplied_.empty() && unapplied_.front().ticket <= ticket;
}

void commit_queue::hurry_records() {
  if (!unapplied_.empty() && barrier_ <= applied_)
    barrier_ = submit_barrier();
}

void commit_queue::hurry_records_until(uint64_t ticket) {
  if (has_record_until(ticket) && std::min(unapplied_.back().ticket, ticket) > barrier_)
    barrier_ = submit_barrier();
}

} // namespace touchline::actors
