#include "nodes/cluster/replicas/parts/entry_applier.hpp"

#include "nodes/cluster/replicas/content_marks.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"

#include <cassert>

namespace touchline::cluster {

namespace {

/// The entries of one step. A larger batch would be copied again as it grows.
constexpr size_t apply_step_bytes = size_t{96} << 10;

} // namespace

void entry_applier::reset(uint64_t applied) {
  applied_ = applying_ = applied;
  applying_bytes_ = 0;
  awaited_ = 0;
}

void entry_applier::note_snapshot(uint64_t applied, uint64_t ahead_to) {
  applied_ = applying_ = applied;
  ahead_to_ = ahead_to;
}

/// All replicas compare their state at the same indexes, so nothing follows such an entry until it
/// is durably applied.
uint64_t entry_applier::last_to_apply(uint64_t committed) const {
  constexpr auto distance = content_marks::distance;
  return std::min(committed, (applied_ / distance + 1) * distance);
}

bool entry_applier::has_step(uint64_t committed) const {
  return applying_ < last_to_apply(committed) && applying_bytes_ < options_.max_applying_bytes;
}

storage::result<apply_step> entry_applier::next_step(const consensus::core& core) {
  const auto entries = core.entries(applying_ + 1, last_to_apply(core.commit_index()),
                                    std::min(options_.max_entry_bytes, apply_step_bytes));
  if (entries.empty())
    return tl::unexpected{storage::storage_error{
      storage::error_code::io_error, "committed entry " + std::to_string(applying_ + 1)
                                       + " of partition " + group_ + " cannot be read"}};
  apply_step step;
  // Otherwise it joins the next transaction, because one of its own would hold up commands.
  if (awaited_ > applying_ || (applying_ + entries.size()) % content_marks::distance == 0)
    step.when = storage::urgency::now;
  for (const auto& entry : entries) {
    ++applying_;
    if (entry.type != consensus::entry_type::command)
      continue;
    if (const auto added = append_frames(*entry.data, step.batch); !added)
      return tl::unexpected{storage::storage_error{
        added.error().code, "entry " + std::to_string(applying_) + " of partition " + group_
                              + " is damaged: " + added.error().text}};
  }
  // After a restart the state may be ahead of the commit index, but what is added to it is not.
  assert(applying_ <= core.commit_index());
  step.batch.put_replica(group_, applied_field, encode_applied(applying_));
  if (stores_point_)
    step.batch.put_replica(group_, applied_point_field, encode_snapshot(core.point_at(applying_)));
  step.what.applied = applying_;
  step.what.effect_bytes = step.batch.size_bytes();
  applying_bytes_ += step.what.effect_bytes;
  return step;
}

void entry_applier::note_durable(const pending_write& what) {
  applied_ = std::max(applied_, what.applied);
  assert(applied_ <= applying_ && what.effect_bytes <= applying_bytes_);
  applying_bytes_ -= what.effect_bytes;
}

bool entry_applier::is_settled() const {
  return applied_ > 0 && applied_ == applying_ && is_comparable(applied_, ahead_to_);
}

} // namespace touchline::cluster
