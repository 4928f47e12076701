#include "nodes/telemetry/otlp_json.hpp"

#include "messages/runtime/trace_context.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "text/program_name.hpp"

#include <nlohmann/json.hpp>

#include <array>
#include <utility>

namespace touchline::nodes {

namespace {

using nlohmann::json;

// Span.SpanKind and Status.StatusCode of opentelemetry/proto/trace/v1/trace.proto.
constexpr int kind_server = 2;
constexpr int kind_consumer = 5;
constexpr int status_error = 2;

/// OpenTelemetry's conventions have a number for this one.
constexpr std::string_view numeric_key = "http.response.status_code";

json attribute(const std::string& key, const std::string& value) {
  return {{"key", key}, {"value", {{key == numeric_key ? "intValue" : "stringValue", value}}}};
}

/// 64 bits are texts in Protobuf's JSON.
json span_json(const actors::span& x) {
  json out{{"traceId", x.trace_id},
           {"spanId", x.span_id},
           {"name", x.name},
           {"kind", x.is_request ? kind_server : kind_consumer},
           {"startTimeUnixNano", std::to_string(x.begin_ns)},
           {"endTimeUnixNano", std::to_string(x.end_ns)},
           {"attributes", json::array()}};
  if (!x.parent_id.empty())
    out["parentSpanId"] = x.parent_id;
  for (auto& [key, value] : x.attributes)
    out["attributes"].push_back(attribute(key, value));
  if (!x.failure.empty())
    out["status"] = {{"code", status_error}, {"message", x.failure}};
  return out;
}

json log_json(const log_line& x) {
  // SeverityNumber of opentelemetry/proto/logs/v1/logs.proto, by spdlog's level.
  constexpr std::array severities{1, 5, 9, 13, 17, 21, 0};
  const auto level = spdlog::level::to_string_view(x.level);
  json out{{"timeUnixNano", std::to_string(x.time_ns)},
           {"observedTimeUnixNano", std::to_string(x.time_ns)},
           {"severityNumber", severities.at(static_cast<size_t>(x.level))},
           {"severityText", std::string{level.data(), level.size()}},
           {"body", {{"stringValue", x.text}}}};
  // Spans have the flow under the same name.
  if (!x.flow.empty())
    out["attributes"].push_back(attribute("messaging.message.conversation_id", x.flow));
  if (const auto trace = read_traceparent(x.traceparent)) {
    out["traceId"] = trace->trace_id;
    out["spanId"] = trace->span_id;
    out["flags"] = trace->sampled ? 1 : 0;
  }
  return out;
}

/// The names of the three nested lists of a request.
struct list_names {
  const char* resources;
  const char* scopes;
  const char* items;
};

std::string request_json(const list_names& names, json items, const std::string& node) {
  json resource;
  resource["resource"]["attributes"]
    = {attribute("service.name", program_name()), attribute("service.instance.id", node),
       attribute("service.version", program_version())};
  resource[names.scopes].push_back(
    json{{"scope", {{"name", "touchline"}}}, {names.items, std::move(items)}});
  json out;
  out[names.resources].push_back(std::move(resource));
  return out.dump(-1, ' ', false, json::error_handler_t::replace);
}

} // namespace

std::string otlp_json(std::span<const actors::span> spans, const std::string& node) {
  auto all = json::array();
  for (const auto& x : spans)
    all.push_back(span_json(x));
  return request_json({"resourceSpans", "scopeSpans", "spans"}, std::move(all), node);
}

std::string otlp_json(std::span<const log_line> lines, const std::string& node) {
  auto all = json::array();
  for (const auto& x : lines)
    all.push_back(log_json(x));
  return request_json({"resourceLogs", "scopeLogs", "logRecords"}, std::move(all), node);
}

} // namespace touchline::nodes
