// Sends spans to an OpenTelemetry collector.
#pragma once

#include "actors/runtime/span.hpp"
#include "nodes/configuration/trace_settings.hpp"
#include "nodes/telemetry/otlp_exporter.hpp"

#include <caf/fwd.hpp>

#include <cstddef>
#include <string>

namespace touchline::nodes {

/// Spans that wait to be sent; more are dropped and counted.
inline constexpr size_t max_waiting_spans = 8'192;

/// Spans in one request.
inline constexpr size_t max_sent_spans = 512;

/// Takes spans as long as it lives. Metrics count the sent and the dropped ones.
class span_exporter final : public actors::span_sink {
public:
  /// `system` has the metrics, and must outlive it. `node` names the process in the traces.
  span_exporter(caf::actor_system& system, const trace_settings& settings, std::string node);

  void take(actors::span x) override;

private:
  otlp_exporter<actors::span> exporter_;
};

} // namespace touchline::nodes
