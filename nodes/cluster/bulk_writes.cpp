#include "nodes/cluster/bulk_writes.hpp"

#include <algorithm>

namespace touchline::nodes {

bool has_room_for_bulk_journal(const std::filesystem::path& directory) {
  constexpr uint64_t least_free_bytes = 16 * bulk_journal_bytes;
  std::error_code unknown;
  return std::filesystem::space(directory, unknown).available >= least_free_bytes && !unknown;
}

cluster::replica_options bulk_replica_options() {
  cluster::replica_options out;
  out.burst_delay_ms = 1'000;
  out.node_apply_bytes = bulk_journal_bytes / 2;
  out.core.max_cached_bytes = out.apply_bytes;
  out.max_log_bytes = out.max_entry_bytes;
  out.trailing_entries = 1;
  out.upkeep_ms = 25;
  out.shrink_wait_ms = 0;
  return out;
}

actors::runtime_options bulk_runtime_options(actors::runtime_options configured) {
  constexpr int64_t bulk_idle_ms = 1'000;
  constexpr uint32_t bulk_snapshot_records = 2'048;
  constexpr size_t bulk_step_operations = 32'768;
  configured.idle_ms = std::min(configured.idle_ms, bulk_idle_ms);
  configured.snapshot_every = std::max(configured.snapshot_every, bulk_snapshot_records);
  configured.archive.after_ms = std::min(configured.archive.after_ms, bulk_idle_ms);
  configured.archive.step_operations = configured.archive.step_id_rows = bulk_step_operations;
  return configured;
}

} // namespace touchline::nodes
