#include "nodes/cluster/replicas/parts/proposal_pipeline.hpp"

#include "nodes/cluster/replicas/replica_state.hpp"

#include <algorithm>
#include <cassert>
#include <memory>
#include <utility>

namespace touchline::cluster {

void proposal_pipeline::release(const proposal& x) {
  assert(load_.batches > 0 && load_.bytes >= x.batch.size());
  --load_.batches;
  load_.bytes -= x.batch.size();
}

void proposal_pipeline::add_with_barrier(uint64_t term, std::string batch) {
  load_.batches += 2;
  load_.bytes += batch.size();
  // An entry is known by its last token, so these must not hide that of the batch before them.
  const auto token = queue_.empty() ? uint64_t{0} : queue_.back().token;
  queue_.push_back({term, token, std::move(batch)});
  queue_.push_back({term, token, {}});
}

void proposal_pipeline::clear() {
  for (const auto& x : std::exchange(queue_, {}))
    release(x);
  uncommitted_.clear();
  unapplied_.clear();
}

round_request proposal_pipeline::ask_for_round() {
  round_request out;
  if (queue_.empty() || round_ != round_state::none)
    return out;
  round_ = round_state::awaited;
  // Without other members there is no message to share, and the writer groups the syncs.
  out.called = load_.is_shared ? rounds_.join(partition_, time_.steady_ms())
                               : proposal_rounds::partitions{partition_};
  if (out.called.empty() && !std::exchange(has_round_timer_, true))
    out.wait_ms = rounds_.time_left_ms(time_.steady_ms());
  return out;
}

void proposal_pipeline::note_round_granted() {
  round_ = round_state::granted;
  is_in_round_ = true;
}

void proposal_pipeline::note_round_overdue() {
  has_round_timer_ = false;
  if (round_ == round_state::awaited)
    round_ = round_state::none;
}

proposal_rounds::partitions proposal_pipeline::leave_round_if_done() {
  if (queue_.empty())
    round_ = round_state::none;
  if (uncommitted_.empty() && std::exchange(is_in_round_, false))
    return rounds_.leave(partition_);
  return {};
}

std::optional<proposed_entry> proposal_pipeline::propose_next(consensus::core& core) {
  if (round_ != round_state::granted || queue_.empty() || uncommitted_.size() >= options_.pipeline)
    return std::nullopt;
  size_t taken = 0;
  size_t bytes = 0;
  for (; taken < queue_.size(); ++taken) {
    if (taken > 0 && bytes + queue_[taken].batch.size() > options_.max_entry_bytes)
      break;
    bytes += frame_length_bytes + queue_[taken].batch.size();
  }
  auto content = std::make_shared<std::string>();
  content->reserve(bytes);
  auto has_barrier = false;
  for (size_t i = 0; i < taken; ++i) {
    add_frame(*content, queue_[i].batch);
    has_barrier = has_barrier || queue_[i].batch.empty();
  }
  const auto index = core.last_index() + 1;
  const auto token = queue_[taken - 1].token;
  auto effects = core.propose({std::move(content)}, static_cast<uint64_t>(time_.steady_ms()));
  if (!effects)
    return std::nullopt;
  for (size_t i = 0; i < taken; ++i) {
    release(queue_.front());
    queue_.pop_front();
  }
  assert(uncommitted_.empty() || uncommitted_.back().index < index);
  uncommitted_.push_back({index, token});
  if (load_.is_shared) {
    rounds_.start(partition_, time_.steady_ms());
    is_in_round_ = true;
  }
  return proposed_entry{std::move(*effects), index, has_barrier};
}

uint64_t proposal_pipeline::take_committed(uint64_t commit_index) {
  uint64_t token = 0;
  while (!uncommitted_.empty() && uncommitted_.front().index <= commit_index) {
    token = std::max(token, uncommitted_.front().token);
    unapplied_.push_back(uncommitted_.front());
    uncommitted_.pop_front();
  }
  return token;
}

uint64_t proposal_pipeline::take_applied(uint64_t applied_index) {
  uint64_t token = 0;
  while (!unapplied_.empty() && unapplied_.front().index <= applied_index) {
    token = std::max(token, unapplied_.front().token);
    unapplied_.pop_front();
  }
  return token;
}

} // namespace touchline::cluster
