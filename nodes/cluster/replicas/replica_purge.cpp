// replica_actor: cuts the log past the marker of a purge. See docs/adr/0073-purging.md.
#include "nodes/cluster/replicas/replica_actor.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

/// A leader leaves the entries so long for readers of live events, and at most so long for
/// connected followers, which would otherwise need a snapshot.
constexpr int64_t min_purge_wait_ms = 300;
constexpr int64_t max_purge_wait_ms = 3'000;

} // namespace

void replica_actor::purge() {
  if (!core_ || is_purged() || purging_ != 0 || core_->installing() || transfer_.is_fetching()
      || transfer_.is_unpacking())
    return;
  awaited_ = std::max(awaited_, core_->commit_index());
  const auto ordered = environment_->purge->ordered.load();
  const auto marker = read_marker(*environment_->store, partition_, environment_->partitions);
  if (marker.number < ordered)
    return propose_marker(ordered);
  // The content of a snapshot may be ahead of the applied index.
  if (applied_ <= marker.index)
    return;
  if (log_.first() <= marker.index
      && !(is_cut_due(marker) && cut_before(marker.index + 1, further_cuts::none, {}) && core_))
    return;
  erase_staged(marker.number);
}

/// The marker follows everything that was committed before the purge was ordered, and the removal
/// of the entities that had been deleted by then.
void replica_actor::propose_marker(uint64_t number) {
  if (!leading_ || core_->term_of(core_->commit_index()) != core_->term())
    return;
  auto& state = marker_proposal_;
  if (state.number != number || state.term != core_->term())
    state = {number, core_->term(), core_->commit_index(), false};
  if (state.is_proposed || applied_ < state.index)
    return;
  // The partition removes them, so it has to run even on a node that is held back.
  if (has_deleted_records())
    return run_entities();
  state.is_proposed = true;
  storage::write_batch batch;
  put_marker(batch, partition_, environment_->partitions, {number, core_->last_index()});
  map_proposal marker{batch.encode()};
  take_map(marker);
}

bool replica_actor::has_deleted_records() const {
  const auto* files = environment_->purge->files;
  if (!files)
    return false;
  const auto found = files->deleted_with_records([this](std::string_view address) {
    return actors::partition_of(address, environment_->partitions) == partition_;
  });
  return !found || !found->empty();
}

bool replica_actor::is_cut_due(const purge_marker& marker) {
  const auto time = environment_->time->steady_ms();
  if (marker_applied_ms_ == 0)
    marker_applied_ms_ = time;
  const auto is_needed = std::ranges::any_of(
    wanted_entries(), [&marker](uint64_t index) { return index <= marker.index; });
  return !leading_
         || time - marker_applied_ms_ >= (is_needed ? max_purge_wait_ms : min_purge_wait_ms);
}

/// An abandoned snapshot transfer may have left pieces. This write also follows that of the cut.
void replica_actor::erase_staged(uint64_t number) {
  storage::write_batch batch;
  batch.put_replica(group_, probe_field, {});
  if (const auto* files = environment_->purge->files) {
    const auto pieces = files->staged_pieces(group_);
    if (!pieces)
      return stop(pieces.error());
    for (const auto piece : *pieces)
      batch.erase_staged(group_, piece);
  }
  purging_ = number;
  write(std::move(batch), storage::urgency::now, {.then = &replica_actor::log_purged});
}

void replica_actor::log_purged() {
  purged_ = std::exchange(purging_, 0);
  marker_applied_ms_ = 0;
  tell();
}

} // namespace touchline::cluster
