#include "nodes/front/operations/front_metrics.hpp"

#include "actors/runtime/duration_buckets.hpp"
#include "nodes/front/client/guarded_client.hpp"
#include "nodes/front/events/event_hub.hpp"
#include "nodes/front/http/http_server.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <algorithm>

namespace touchline::front {

namespace {

/// A gauge of CAF's with the end of a counter, which Prometheus' own check refuses.
std::string without_wrong_ends(std::string text) {
  constexpr std::string_view wrong = "caf_system_queued_messages_total";
  constexpr std::string_view right = "caf_system_queued_messages";
  for (size_t at = 0; (at = text.find(wrong, at)) != std::string::npos; at += right.size())
    text.replace(at, wrong.size(), right);
  return text;
}

/// The collector repeats its last text if the time of day has gone back since.
caf::string_view scrape(caf::telemetry::collector::prometheus& collector, caf::actor_system& of) {
  return collector.collect_from(of.metrics(),
                                std::max(caf::make_timestamp(), collector.last_scrape()));
}

caf::telemetry::int_counter* overload_counter(caf::actor_system& system, std::string_view tenant,
                                              bool is_anonymous) {
  return system.metrics()
    .counter_family("touchline", "front-limited-requests", {"callers", "tenant"},
                    "Requests that a limit refused, by the share that sent them.", "1", true)
    ->get_or_add({{"callers", is_anonymous ? "visitors" : "accounts"}, {"tenant", tenant}});
}

} // namespace

front_metrics::counted& front_metrics::counted_of(std::string_view operation) {
  auto at = counted_.find(operation);
  if (at != counted_.end())
    return at->second;
  auto name = std::string{operation};
  auto* durations
    = system_.metrics()
        .histogram_family<double>(
          "touchline", "front-request-duration", {"operation"},
          caf::span<const double>{actors::duration_buckets.data(), actors::duration_buckets.size()},
          "Time from receiving the last byte of a request to sending the response.", "seconds")
        ->get_or_add({{"operation", name}});
  return counted_.emplace(std::move(name), counted{durations, {}}).first->second;
}

caf::telemetry::int_counter* front_metrics::counter_of(std::string_view operation,
                                                       unsigned status) {
  return system_.metrics()
    .counter_family("touchline", "front-requests", {"operation", "status"},
                    "HTTP requests answered, by operation and status code.", "1", true)
    ->get_or_add({{"operation", std::string{operation}}, {"status", std::to_string(status)}});
}

void front_metrics::count(std::string_view operation, unsigned status, int64_t elapsed_us) {
  std::lock_guard guard{counted_mutex_};
  auto& x = counted_of(operation);
  auto& requests = x.by_status[status];
  if (!requests)
    requests = counter_of(operation, status);
  requests->inc();
  constexpr double second_us = 1e6;
  x.durations->observe(static_cast<double>(elapsed_us) / second_us);
}

void front_metrics::count_overload(const actors::share_key& share) {
  const std::lock_guard guard{counted_mutex_};
  const bool is_named = share.kind != actors::share_kind::network
                        && (overloaded_tenants_.size() < max_overloaded_tenants
                            || overloaded_tenants_.contains(share.name));
  if (is_named)
    overloaded_tenants_.insert(share.name);
  overload_counter(system_, is_named ? share.name : std::string{}, share.is_anonymous())->inc();
}

std::string families_with(std::string_view text, std::string_view prefix) {
  std::string out;
  while (!text.empty()) {
    auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    auto name = line;
    for (auto* mark : {"# HELP ", "# TYPE "})
      if (name.starts_with(mark))
        name.remove_prefix(std::string_view{mark}.size());
    if (name.starts_with(prefix))
      out.append(line).push_back('\n');
  }
  return out;
}

std::string without_times(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    auto line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    // Labels may have spaces, and no brace comes behind them.
    auto labels_end = line.rfind('}');
    auto values = labels_end == std::string_view::npos ? line : line.substr(labels_end);
    if (!line.starts_with('#') && std::ranges::count(values, ' ') == 2)
      line = line.substr(0, line.rfind(' '));
    out.append(line).push_back('\n');
  }
  return out;
}

void front_metrics::set_gauges(const guarded_client& client, const server_statistics& server,
                               const event_statistics& events) {
  auto* breakers = system_.metrics().gauge_family(
    "touchline", "front-breaker-state", {"context"},
    "State of each context's circuit breaker: 0 closed, 1 open, 2 half-open.");
  client.each([breakers](const std::string& context, const circuit_breaker& x) {
    breakers->get_or_add({{"context", context}})->value(static_cast<int64_t>(x.state()));
  });
  // So that the family exists before the first refusal.
  overload_counter(system_, "", true);
  nodes::show_total(system_, "front-connections-displaced",
                    "Client connections closed to make room for another share.", server.displaced);
  nodes::show_total(system_, "front-streams-displaced",
                    "Event streams closed to make room for another share.", events.displaced);
  nodes::show_total(system_, "front-shared-responses",
                    "Requests that shared the response to an equal one.", shared_);
  nodes::show_gauge(system_, "front-connections", "Open client connections.", server.open);
  nodes::show_total(system_, "front-connections-accepted", "Client connections accepted.",
                    server.accepted);
  nodes::show_total(system_, "front-connections-turned-away",
                    "Client connections refused because a connection limit was reached.",
                    server.turned_away);
  nodes::show_total(system_, "front-connections-timed-out",
                    "Client connections closed after a timeout.", server.timed_out);
  nodes::show_total(system_, "front-malformed-requests", "HTTP requests that could not be parsed.",
                    server.malformed);
  nodes::show_gauge(system_, "front-streams", "Open event streams.", events.open);
  nodes::show_total(system_, "front-stream-events", "Events sent on event streams.", events.events);
  nodes::show_total(system_, "front-stream-records-decoded",
                    "Records decoded because an event stream may want them.", events.decoded);
  nodes::show_total(system_, "front-stream-records-offered",
                    "Records checked against an event stream's rights and filter.", events.offered);
  nodes::show_total(system_, "front-streams-too-slow",
                    "Event streams closed because the client read too slowly.", events.too_slow);
  nodes::show_total(system_, "front-streams-turned-away",
                    "Event streams refused because a stream limit was reached.",
                    events.turned_away);
  nodes::show_total(system_, "front-stream-looks-failed", "Failed polls for new events.",
                    events.failed_looks);
}

std::string front_metrics::text(const guarded_client& client, const server_statistics& server,
                                const event_statistics& events,
                                const std::function<void(caf::actor_system&)>& show_more) {
  std::lock_guard guard{mutex_};
  set_gauges(client, server, events);
  show_more(system_);
  auto own = scrape(collector_, system_);
  if (!node_)
    return without_wrong_ends(without_times({own.data(), own.size()}));
  auto nodes = scrape(node_collector_, *node_);
  return without_times(std::string{nodes.data(), nodes.size()}
                       + families_with({own.data(), own.size()}, "touchline_front_"));
}

} // namespace touchline::front
