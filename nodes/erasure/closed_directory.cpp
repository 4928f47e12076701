#include "nodes/erasure/closed_directory.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "nodes/cluster/membership/directory_owner.hpp"
#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/replicas/content_transfer.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"
#include "nodes/cluster/replicas/stored_content.hpp"
#include "nodes/consensus/membership_encoding.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "storage/lmdb/page_check.hpp"
#include "storage/purge.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

/// Opening would create an empty store.
storage::result<std::unique_ptr<storage::lmdb_store>> open_existing_directory(
  const storage::lmdb_options& options) {
  const auto file = options.path / "data.mdb";
  const auto report = storage::check_data_file(file, storage::check_depth::metadata);
  if (!report)
    return tl::unexpected{report.error()};
  if (report->fresh)
    return tl::unexpected<storage::storage_error>{
      {storage::error_code::damaged,
       "the data file " + file.string() + " is missing or incomplete"}};
  return cluster::open_own_directory(options);
}

/// A snapshot that has arrived whole has already replaced the log, and part of the content.
storage::result<void> finish_install(storage::store& store, uint32_t partition,
                                     uint32_t partitions) {
  const auto group = cluster::group_of(partition);
  const auto state = cluster::read_replica_state(store, group);
  if (!state)
    return tl::unexpected{state.error()};
  const auto& install = state->install;
  if (!install)
    return {};
  cluster::content_transfer transfer{store, group,
                                     [=](std::string_view address) {
                                       return actors::partition_of(address, partitions)
                                              == partition;
                                     },
                                     cluster::replica_options{}.piece_bytes};
  for (transfer.resume(*install);;) {
    const auto step = transfer.unpack();
    auto done = step.and_then([&store](const auto& x) { return store.commit({&x.batch, 1}); });
    if (!done || step->next == cluster::transfer_next::finished)
      return done;
  }
}

consensus::snapshot_point end_of_log(const consensus::stored_state& stored) {
  auto point = stored.snapshot.value_or(consensus::snapshot_point{});
  auto index = stored.first_index;
  for (const auto& entry : stored.entries) {
    if (index > point.index && entry.type == consensus::entry_type::change && entry.data)
      if (auto members = consensus::decode_membership(*entry.data))
        point.members = {index, std::move(*members)};
    if (index > point.index)
      point = {index, entry.term, std::move(point.members)};
    ++index;
  }
  return point;
}

/// The replica then looks as if it had applied and cut its whole log.
storage::result<void> drop_log(storage::lmdb_store& store, const std::string& group) {
  const auto state = cluster::read_replica_state(store, group);
  const auto bounds = store.log_bounds(group);
  const auto pieces = store.staged_pieces(group);
  if (!state || !bounds || !pieces)
    return tl::unexpected{!state ? state.error() : !bounds ? bounds.error() : pieces.error()};
  storage::write_batch batch;
  for (const auto piece : *pieces)
    batch.erase_staged(group, piece);
  if (const auto& log = *bounds)
    cluster::erase_entries(batch, group, log->first, log->last + 1);
  if (const auto point = end_of_log(state->stored); point.index > 0) {
    batch.put_replica(group, cluster::snapshot_field, cluster::encode_snapshot(point));
    batch.put_replica(group, cluster::applied_field,
                      cluster::encode_applied(std::max(point.index, state->applied)));
    batch.put_replica(group, cluster::history_field,
                      cluster::encode_history(consensus::history_of(state->stored)));
  }
  return store.commit({&batch, 1});
}

storage::result<void> fold_logs(storage::lmdb_store& store) {
  const auto row = store.meta(cluster::partitions_row);
  if (!row)
    return tl::unexpected{row.error()};
  constexpr int decimal = 10;
  const auto partitions
    = static_cast<uint32_t>(std::strtoul(row->value_or("").c_str(), nullptr, decimal));
  storage::result<void> done;
  for (uint32_t i = 0; done && i < partitions; ++i) {
    const auto group = cluster::group_of(i);
    done = finish_install(store, i, partitions)
             .and_then([&] { return cluster::add_log(store, group, store); })
             .and_then([&] { return drop_log(store, group); });
  }
  return done;
}

/// Also removes deleted entities whose records are only hidden, which the rewrite cannot see.
storage::result<void> remove_erased_entities(storage::lmdb_store& store,
                                             std::span<const Erasure> erasures) {
  const auto deleted = store.deleted_with_records([](std::string_view) { return true; });
  if (!deleted)
    return tl::unexpected{deleted.error()};
  std::set<std::string, std::less<>> addresses;
  for (const auto& address : *deleted)
    if (store.last_position(address) == 0U)
      addresses.insert(address);
  for (const auto& erasure : erasures)
    addresses.insert(erasure.entities().begin(), erasure.entities().end());
  const auto is_erased = [&addresses](std::string_view x) { return addresses.contains(x); };
  for (std::string cursor; !addresses.empty();) {
    const auto piece = store.erase_content(is_erased, cursor, {});
    auto done = piece.and_then([&store](const auto& x) { return store.commit({&x.batch, 1}); });
    if (!done || piece->at_end)
      return done;
    cursor = piece->next_cursor;
  }
  return {};
}

} // namespace

storage::result<void> clean_closed_directory(const storage::lmdb_options& options) {
  return open_existing_directory(options).and_then(
    [](const std::unique_ptr<storage::lmdb_store>& store) { return storage::purge(*store); });
}

storage::result<void> erase_in_closed_directory(storage::lmdb_options options,
                                                std::span<const Erasure> erasures) {
  // Such a copy may have been set aside for damage, which must not crash this process.
  options.verify = storage::verification::always;
  options.accept_loss = true;
  options.journal_bytes = 0;
  const auto opened = open_existing_directory(options);
  if (!opened)
    return tl::unexpected{opened.error()};
  auto& store = **opened;
  return fold_logs(store)
    .and_then([&] { return erase_in_store(store, erasures); })
    .and_then([&](uint64_t) { return remove_erased_entities(store, erasures); })
    .and_then([&] { return storage::purge(store); });
}

} // namespace touchline::nodes
