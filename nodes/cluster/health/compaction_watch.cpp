#include "nodes/cluster/health/compaction_watch.hpp"

#include "nodes/telemetry/shown_metrics.hpp"

#include <spdlog/spdlog.h>

namespace touchline::cluster {

void compaction_watch::look(int64_t now_ms) {
  constexpr int64_t interval_ms = 1'000;
  if (now_ms < next_look_ms_)
    return;
  next_look_ms_ = now_ms + interval_ms;
  const auto facts = compaction_->statistics();
  nodes::show_gauge(*system_, "data-file-bytes", "Size of the data file.", facts.file_bytes);
  nodes::show_gauge(*system_, "reclaimable-bytes",
                    "Free space in the data file that a compaction would return to the disk.",
                    facts.reclaimable_bytes);
  nodes::show_total(*system_, "compactions", "Compactions of the data file that succeeded.",
                    facts.runs);
  nodes::show_total(*system_, "compaction-failures",
                    "Compactions that failed or had no room to start.", facts.failures);
  nodes::show_total(*system_, "compaction-freed-bytes",
                    "Disk space that compactions have returned.", facts.freed_bytes);
  nodes::show_gauge(*system_, "compaction-longest-pause-microseconds",
                    "The longest time for which a compaction has held up writes.",
                    facts.longest_pause_us);
  if (facts.is_running)
    return;
  if (bytes_before_ > 0 && facts.last_error.empty())
    spdlog::info("compacted the data file from {} MiB to {} MiB", bytes_before_ >> 20,
                 facts.file_bytes >> 20);
  else if (bytes_before_ > 0)
    spdlog::warn("automatic compaction failed: {}", facts.last_error);
  bytes_before_ = compaction_->start_if_due(now_ms) ? facts.file_bytes : 0;
}

} // namespace touchline::cluster
