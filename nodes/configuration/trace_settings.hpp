// Where a process sends its traces and logs.
#pragma once

#include "nodes/configuration/settings_section.hpp"

#include <string>

namespace touchline::nodes {

/// The section `touchline.tracing` of a configuration.
struct trace_settings {
  /// Of an OpenTelemetry collector, without the path /v1/traces; empty for no traces.
  std::string endpoint;
  /// Which part of the requests that bring no `traceparent` begins a trace that is kept, 0 to 1.
  double ratio = 0.01;
  /// Whether log lines are also sent to the collector.
  bool logs = false;

  friend bool operator==(const trace_settings&, const trace_settings&) = default;
};

/// Reads the section; mistakes are kept by the file.
void read_tracing(settings_section from, trace_settings& out);

} // namespace touchline::nodes
