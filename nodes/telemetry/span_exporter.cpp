#include "nodes/telemetry/span_exporter.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <utility>

namespace touchline::nodes {

span_exporter::span_exporter(caf::actor_system& system, const trace_settings& settings,
                             std::string node)
  : exporter_{{.endpoint = settings.endpoint,
               .signal = {"/v1/traces", "rejectedSpans", "spans"},
               .node = std::move(node),
               .max_waiting = max_waiting_spans,
               .max_sent = max_sent_spans,
               .sent = system.metrics().counter_singleton(
                 "touchline", "spans-sent", "Spans accepted by the collector.", "1", true),
               .dropped = system.metrics().counter_singleton(
                 "touchline", "spans-dropped",
                 "Spans dropped because the queue was full or the collector did not accept them.",
                 "1", true)}} {}

void span_exporter::take(actors::span x) {
  exporter_.take(std::move(x));
}

} // namespace touchline::nodes
