#include "nodes/cluster/reads/unapplied_changes.hpp"

#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/layout.hpp"

#include <utility>

namespace touchline::cluster {

bool unapplied_changes::take(const replica_progress& progress, int64_t now_ms) {
  // Starting again is cheap, so there is no need to wait for `is_reset`.
  cursor_.note_end(progress.committed, now_ms);
  if (cursor_.is_ahead())
    return false;
  if (std::exchange(applied_, progress.applied) != progress.applied)
    std::erase_if(changes_, [this](const auto& x) { return x.second <= applied_; });
  auto index = progress.seen - progress.entries.size();
  storage::write_batch batch;
  for (const auto& entry : progress.entries) {
    ++index;
    batch.clear();
    if (entry.type == consensus::entry_type::command && !append_frames(*entry.data, batch))
      return false;
    for (const auto& operation : batch.operations())
      if (operation.what == storage::write_batch::operation::verb::append
          || operation.where == storage::table::snapshots)
        changes_[std::string{storage::split_key(batch.key(operation)).name}] = index;
  }
  cursor_.move_to(progress.seen);
  return true;
}

uint64_t unapplied_changes::last_change_of(const std::string& address) const {
  const auto found = changes_.find(address);
  return found == changes_.end() ? 0 : found->second;
}

} // namespace touchline::cluster
