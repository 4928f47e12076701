#include "nodes/telemetry/shown_metrics.hpp"

#include "storage/writer.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

namespace touchline::nodes {

void show_gauge(caf::actor_system& system, std::string_view name, std::string_view help,
                uint64_t value) {
  system.metrics().gauge_singleton("touchline", name, help)->value(static_cast<int64_t>(value));
}

void show_gauge(caf::actor_system& system, uint32_t partition, std::string_view name,
                std::string_view help, uint64_t value) {
  system.metrics()
    .gauge_family("touchline", name, {"partition"}, help)
    ->get_or_add({{"partition", std::to_string(partition)}})
    ->value(static_cast<int64_t>(value));
}

void show_trouble(caf::actor_system& system, std::string_view kind, int64_t count) {
  system.metrics()
    .gauge_family("touchline", "troubles", {"trouble"},
                  "Problems that the node currently detects, by kind.")
    ->get_or_add({{"trouble", std::string{kind}}})
    ->value(count);
}

void show_total(caf::actor_system& system, std::string_view name, std::string_view help,
                uint64_t value) {
  auto* x = system.metrics().counter_singleton("touchline", name, help, "1", true);
  if (auto more = static_cast<int64_t>(value) - x->value(); more > 0)
    x->inc(more);
}

void show_writer(caf::actor_system& system, const storage::writer_statistics& x) {
  show_total(system, "syncs", "LMDB transactions written to disk, each with one sync.",
             x.transactions);
  show_total(system, "journal-syncs", "Journal records written to disk, each with one sync.",
             x.journal_records);
  show_total(system, "synced-batches",
             "Write batches made durable. Several batches can share one sync.", x.batches);
  show_total(system, "synced-bytes", "Bytes of keys and values made durable.", x.bytes);
  show_gauge(system, "queued-batches", "Write batches waiting to be written to disk.", x.queued);
  show_gauge(system, "largest-synced-group",
             "Largest number of write batches that shared one sync.", x.largest_group);
}

} // namespace touchline::nodes
