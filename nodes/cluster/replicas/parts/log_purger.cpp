#include "nodes/cluster/replicas/parts/log_purger.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "nodes/cluster/replicas/parts/replica_reports.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

purge_step log_purger::next_step(const consensus::core& core, bool leads, uint64_t applied,
                                 uint64_t first_entry, const follower_needs& needs,
                                 int64_t now_ms) {
  const auto ordered = node_.ordered.load();
  const auto marker = read_marker(store_, partition_, partitions_);
  if (marker.number < ordered)
    return leads ? step_towards_marker(ordered, core, applied) : purge_step{};
  // The state of a snapshot may be ahead of the applied index.
  if (applied <= marker.index)
    return {};
  if (first_entry > marker.index)
    return {purge_action::finish, marker};
  return {is_cut_due(marker, leads, needs, now_ms) ? purge_action::cut_log : purge_action::wait,
          marker};
}

/// The marker follows everything that was committed before the purge was ordered, and the removal
/// of the entities that had been deleted by then.
purge_step log_purger::step_towards_marker(uint64_t number, const consensus::core& core,
                                           uint64_t applied) {
  if (!has_committed_in_term(core))
    return {};
  if (proposal_.number != number || proposal_.term != core.term())
    proposal_ = {number, core.term(), core.commit_index(), false};
  if (proposal_.is_proposed || applied < proposal_.index)
    return {};
  if (has_deleted_records())
    return {purge_action::run_entities};
  proposal_.is_proposed = true;
  return {purge_action::propose_marker, {number, core.last_index()}};
}

bool log_purger::has_deleted_records() const {
  if (!node_.files)
    return false;
  const auto found = node_.files->deleted_with_records([this](std::string_view address) {
    return actors::partition_of(address, partitions_) == partition_;
  });
  return !found || !found->empty();
}

bool log_purger::is_cut_due(const purge_marker& marker, bool leads, const follower_needs& needs,
                            int64_t now_ms) {
  if (marker_applied_ms_ == 0)
    marker_applied_ms_ = now_ms;
  const auto is_needed = std::ranges::any_of(
    needs.wanted, [&marker](uint64_t index) { return index <= marker.index; });
  return !leads || now_ms - marker_applied_ms_ >= (is_needed ? max_wait_ms : min_wait_ms);
}

std::string log_purger::marker_batch(const purge_marker& marker) const {
  storage::write_batch batch;
  put_marker(batch, partition_, partitions_, marker);
  return batch.encode();
}

storage::result<storage::write_batch> log_purger::last_write(uint64_t number) {
  const auto group = group_of(partition_);
  storage::write_batch batch;
  batch.put_replica(group, probe_field, {});
  if (node_.files) {
    const auto pieces = node_.files->staged_pieces(group);
    if (!pieces)
      return tl::unexpected{pieces.error()};
    for (const auto piece : *pieces)
      batch.erase_staged(group, piece);
  }
  purging_ = number;
  return batch;
}

void log_purger::note_last_write_durable() {
  purged_ = std::exchange(purging_, 0);
  marker_applied_ms_ = 0;
}

} // namespace touchline::cluster
