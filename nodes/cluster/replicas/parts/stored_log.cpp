#include "nodes/cluster/replicas/parts/stored_log.hpp"

#include "nodes/cluster/replicas/purge_marker.hpp"

#include <algorithm>

namespace touchline::cluster {

storage::write_batch stored_log::load(const replica_state& state) {
  extent_.reset(state.stored.first_index, state.entry_bytes);
  storage::write_batch batch;
  if (state.leftover_from != 0)
    erase_entries(batch, group_, state.leftover_from, state.leftover_to + 1);
  if (state.lost_log)
    batch.put_replica(group_, snapshot_field, encode_snapshot(*state.stored.snapshot));
  if (!state.install)
    for (uint64_t piece = 1;; ++piece) {
      const auto staged = store_.read_staged(group_, piece);
      if (!staged || !*staged)
        break;
      batch.erase_staged(group_, piece);
    }
  return batch;
}

storage::write_batch stored_log::record(const consensus::effects& fx, apply_schedule& schedule,
                                        const actors::clock& time) {
  storage::write_batch batch;
  if (fx.hard)
    batch.put_replica(group_, vote_field, encode_vote(*fx.hard));
  if (fx.truncate_from) {
    erase_entries(batch, group_, *fx.truncate_from, extent_.end());
    extent_.truncate(*fx.truncate_from);
  }
  for (size_t i = 0; i < fx.append.size(); ++i) {
    const auto bytes = encode_entry(fx.append[i]);
    batch.put_log(group_, fx.first_index + i, bytes);
    extent_.append(fx.first_index + i, bytes.size());
    schedule.note_entry(bytes.size(), time.steady_ms());
  }
  return batch;
}

std::optional<log_cut> stored_log::due_cut(uint64_t applied, const follower_needs& needs,
                                           bool at_once) const {
  // While a member is away the log keeps its usual length, so that the member needs no snapshot.
  const auto expiring = needs.are_all_connected ? store_.expiring_log_index(group_) : 0;
  const auto from = extent_.first_kept(applied, needs.wanted, needs.offered, at_once, expiring);
  if (!from)
    return std::nullopt;
  // Entries keep expiring between two applied batches, and LMDB would get those that stay.
  const auto is_gradual = !at_once && expiring >= extent_.first();
  return log_cut{*from, is_gradual ? further_cuts::several : further_cuts::one};
}

compaction_point stored_log::compaction_for(log_cut cut, uint64_t applied) const {
  // A purge could not cut again at this index, and a quiet partition gets no further one.
  if (const auto marker = read_marker(store_, partition_, partitions_); marker.index < applied)
    cut.from = std::max(cut.from, marker.index + 1);
  auto index = applied;
  if (cut.further != further_cuts::none && cut.from < applied)
    index = cut.further == further_cuts::one ? applied - 1 : cut.from;
  return {index, index + 1 - cut.from};
}

void stored_log::cut_before(uint64_t first, storage::write_batch& batch) {
  erase_entries(batch, group_, extent_.first(), first);
  extent_.cut(first);
}

void stored_log::erase_all(storage::write_batch& batch) const {
  erase_entries(batch, group_, extent_.first(), extent_.end());
}

} // namespace touchline::cluster
