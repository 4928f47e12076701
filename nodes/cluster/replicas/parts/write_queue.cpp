#include "nodes/cluster/replicas/parts/write_queue.hpp"

#include "nodes/cluster/replicas/replicated_log.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

namespace touchline::cluster {

storage::result<void> write_queue::submit(storage::write_batch&& batch, storage::urgency when,
                                          const pending_write& what) {
  pending_.push_back({++last_write_, false, what});
  const auto token = write_token::make(partition_, generation_, last_write_);
  if (backlog_.empty()) {
    switch (writer_.submit(std::move(batch), token, when)) {
      case storage::submitted::queued:
        return {};
      case storage::submitted::stopped:
        return writer_stopped();
      case storage::submitted::overloaded:
        break;
    }
  }
  // NOLINTNEXTLINE(bugprone-use-after-move): an overloaded writer leaves the batch as it was.
  backlog_.push_back({token, std::move(batch), when});
  return {};
}

storage::result<void> write_queue::flush_backlog() {
  using storage::urgency;
  while (!backlog_.empty()) {
    auto& [token, batch, when] = backlog_.front();
    // A batch that was not urgent has already had its delay.
    const auto result
      = writer_.submit(std::move(batch), token, when == urgency::later ? urgency::now : when);
    if (result == storage::submitted::overloaded)
      break;
    if (result == storage::submitted::stopped)
      return writer_stopped();
    backlog_.pop_front();
  }
  return {};
}

storage::result<void> write_queue::writer_stopped() const {
  return tl::unexpected{storage::storage_error{
    storage::error_code::io_error, "storage has stopped: " + writer_.statistics().last_error}};
}

bool write_queue::is_current(const written_notice& notice) const {
  return notice.generation == generation_ && notice.number > floor_;
}

consensus::log_end write_queue::note_written(const written_notice& notice) {
  assert(notice.number <= last_write_);
  consensus::log_end entries;
  for (auto& x : pending_) {
    if (x.number > notice.number)
      break;
    if (!x.what.of_log || std::exchange(x.is_journaled, true))
      continue;
    if (x.what.reach.term > 0)
      reach_ = x.what.reach;
    if (x.what.entries.index > 0)
      entries = x.what.entries;
  }
  logged_write_ = std::max(logged_write_, notice.number);
  if (!notice.journaled)
    durable_write_ = std::max(durable_write_, notice.number);
  assert(durable_write_ <= logged_write_);
  return entries;
}

std::optional<pending_write> write_queue::take_durable() {
  if (pending_.empty()
      || !(pending_.front().is_journaled || pending_.front().number <= durable_write_))
    return std::nullopt;
  const auto what = pending_.front().what;
  pending_.pop_front();
  return what;
}

void write_queue::abandon() {
  held_.clear();
  backlog_.clear();
  pending_.clear();
  reach_ = {};
  floor_ = hold_until_ = durable_write_ = logged_write_ = last_write_;
}

bool write_queue::is_stuck(int64_t now_ms, int64_t limit_ms) const {
  const auto first = std::ranges::find_if(
    pending_, [](const numbered_write& x) { return x.what.of_log && !x.is_journaled; });
  return first != pending_.end() && now_ms - first->what.since_ms > limit_ms;
}

bool write_queue::try_hold(std::vector<consensus::outgoing>& messages) {
  if (hold_until_ <= logged_write_)
    return false;
  held_.push_back({hold_until_, std::move(messages)});
  return true;
}

std::optional<std::vector<consensus::outgoing>> write_queue::take_released() {
  if (held_.empty() || held_.front().number > logged_write_)
    return std::nullopt;
  auto messages = std::move(held_.front().messages);
  held_.pop_front();
  return messages;
}

} // namespace touchline::cluster
