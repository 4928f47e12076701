#include "actors/runtime/runtime_metrics.hpp"

#include "actors/runtime/duration_buckets.hpp"
#include "messages/runtime/catalogue.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <string_view>
#include <unordered_map>

namespace touchline::actors {

namespace {

/// `get_or_add` compares with every counter of the family. That would be a quarter of the time of
/// a simulated cluster, whose nodes share a registry and start often.
void add_message_counters(caf::telemetry::metric_family_impl<caf::telemetry::int_counter>& family,
                          std::vector<caf::telemetry::int_counter*>& by_number) {
  std::unordered_map<std::string_view, caf::telemetry::int_counter*> existing;
  auto note = [&existing](auto*, auto* metric, auto* counter) {
    const auto name = metric->labels().front().value();
    existing.emplace(std::string_view{name.data(), name.size()}, counter);
  };
  family.collect(note);
  for (const auto& message : catalogue_data::messages()) {
    const auto found = existing.find(message.name);
    by_number[message.number - 1]
      = found != existing.end() ? found->second : family.get_or_add({{"message", message.name}});
  }
}

} // namespace

runtime_metrics::runtime_metrics(caf::actor_system& system, uint32_t partitions)
  : handled(catalogue_data::messages().back().number),
    refused(handled.size()),
    duration_of_(handled.size()) {
  auto& registry = system.metrics();
  auto counter = [&registry](std::string_view name, std::string_view help) {
    return registry.counter_singleton("touchline", name, help, "1", true);
  };
  auto gauge = [&registry](std::string_view name, std::string_view help) {
    return registry.gauge_singleton("touchline", name, help);
  };
  auto* handled_family = registry.counter_family("touchline", "messages-handled", {"message"},
                                                 "Messages handled, by name.", "1", true);
  auto* refused_family = registry.counter_family("touchline", "messages-refused", {"message"},
                                                 "Messages refused, by name.", "1", true);
  add_message_counters(*handled_family, handled);
  add_message_counters(*refused_family, refused);
  records = counter("records", "Records committed.");
  auto* load_family = registry.counter_family(
    "touchline", "partition-load", {"partition"},
    "Messages that the partition handled on this node, plus one for every 0.1 ms in handlers.", "1",
    true);
  auto* records_family
    = registry.counter_family("touchline", "partition-records", {"partition"},
                              "Records committed while this node led the partition.", "1", true);
  for (uint32_t i = 0; i < partitions; ++i) {
    const auto label = std::to_string(i);
    partition_load.push_back(load_family->get_or_add({{"partition", label}}));
    partition_records.push_back(records_family->get_or_add({{"partition", label}}));
  }
  duplicates = counter("duplicates", "Duplicate messages, which had already been handled.");
  redeliveries = counter("redeliveries", "Messages delivered again.");
  cached_reads = counter("cached-reads", "Reads that an entity answered from its cache.");
  linearizable_reads = counter("linearizable-reads", "Reads that asked to be linearizable.");
  read_confirmations
    = counter("read-confirmations", "Empty log entries written to confirm linearizable reads.");
  early_answers
    = counter("early-answers",
              "HTTP commands that were answered before their result was visible to all readers.");
  overloaded = counter("overloaded", "Commands refused because the node was overloaded.");
  call_waits = counter("call-waits", "Calls that began to wait for an overloaded receiver.");
  call_retries = counter("call-retries", "Waiting calls that were sent again.");
  call_list_overflows
    = counter("call-list-overflows", "Calls that found their receiver's waiting list full.");
  dead_letters = counter("dead-letters", "Messages set aside as dead letters.");
  deadlines = counter("deadlines", "Expired deadlines delivered to entities.");
  overdue_flows = counter("overdue-flows", "Flows that missed their deadline.");
  entity_restarts = counter("entity-restarts", "Entities restarted after a failure.");
  partition_restarts = counter("partition-restarts", "Partitions restarted after a failure.");
  activations = counter("activations", "Entities loaded into memory.");
  passivations = counter("passivations", "Entities unloaded from memory.");
  snapshot_rebuilds
    = counter("snapshot-rebuilds", "States rebuilt from their events instead of their snapshot.");
  handler_mistakes = counter("handler-mistakes", "Decisions that lacked a reply, changed something "
                                                 "in a read, or sent a message to no receiver.");
  archived_records = counter("archived-records", "Records moved into compressed blocks.");
  archive_failures
    = counter("archive-failures", "Attempts to archive that met damage or a nearly full disk.");
  deleted_entities = counter("deleted-entities", "Entities deleted for good.");
  active_entities = gauge("active-entities", "Entities in memory.");
  commands_in_flight = gauge("commands-in-flight", "Client commands in progress.");
  waiting_messages = gauge("waiting-messages", "Messages queued for their entity.");
  outbox_messages = gauge("outbox-messages", "Messages not yet acknowledged by their receivers.");
  oldest_outbox_wait_seconds = gauge(
    "oldest-outbox-wait-seconds",
    "Age of the oldest unacknowledged message in each partition, summed over the partitions.");
  oldest_timer_wait_seconds
    = gauge("oldest-timer-wait-seconds",
            "How long the oldest due timer has waited, summed over the partitions.");
  durations_ = registry.histogram_family<double>(
    "touchline", "message-duration", {"message"},
    caf::span<const double>{duration_buckets.data(), duration_buckets.size()},
    "Time from a message's arrival at its partition until its effects are durable.", "seconds");
}

void runtime_metrics::observe(uint32_t number, double seconds) {
  auto& place = duration_of_[number - 1];
  auto* histogram = place.load(std::memory_order_acquire);
  if (!histogram) {
    histogram = durations_->get_or_add({{"message", catalogue_data::find(number)->name}});
    place.store(histogram, std::memory_order_release);
  }
  histogram->observe(seconds);
}

} // namespace touchline::actors
