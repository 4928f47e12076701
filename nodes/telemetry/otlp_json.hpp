// Spans and log lines as OpenTelemetry's protocol writes them.
#pragma once

#include "actors/runtime/span.hpp"

#include <spdlog/common.h>

#include <cstdint>
#include <span>
#include <string>

namespace touchline::nodes {

/// The body of a request to /v1/traces in the JSON form of OTLP
/// (https://opentelemetry.io/docs/specs/otlp/#json-protobuf-encoding): spans of this node.
std::string otlp_json(std::span<const actors::span> spans, const std::string& node);

/// A line of the log.
struct log_line {
  /// Nanoseconds since 1970.
  int64_t time_ns = 0;
  spdlog::level::level_enum level = spdlog::level::info;
  std::string text;
  /// As in `log_context`; empty for none.
  std::string flow;
  std::string traceparent;
};

/// The body of a request to /v1/logs. Bytes that are not valid UTF-8 are replaced.
std::string otlp_json(std::span<const log_line> lines, const std::string& node);

} // namespace touchline::nodes
