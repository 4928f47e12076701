// The effect push.send: has a gateway write a batch of alerts, and posts them (RFC 8030).
#pragma once

#include "messages/league/push/push.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "server/settings/push_settings.hpp"

#include <caf/telemetry/metric_registry.hpp>

#include <cstdint>
#include <stop_token>

namespace touchline::push {

/// Batches that a node sends at a time.
inline constexpr uint32_t max_push_senders = 4;
/// After this time, the rest of a batch is deferred.
inline constexpr int64_t max_push_batch_ms = 60'000;
/// The delay before a retry doubles from the first to the longest, unless Retry-After is longer.
inline constexpr int64_t first_push_retry_ms = 2'000;
inline constexpr int64_t max_push_retry_ms = 3'600'000;
/// How long a push service keeps an alert for a device that is offline.
inline constexpr int64_t push_ttl_seconds = 86'400;

/// The counter touchline_push_alerts_total, by outcome.
struct push_metrics {
  explicit push_metrics(caf::telemetry::metric_registry& registry);

  caf::telemetry::int_counter* sent;
  caf::telemetry::int_counter* deferred;
  caf::telemetry::int_counter* expired;
  caf::telemetry::int_counter* rejected;
  caf::telemetry::int_counter* dropped;
};

/// Blocks.
tl::expected<PushOutcome, refusal> send_alerts(const nodes::task_host& host,
                                               const nodes::push_settings& settings,
                                               const push_metrics& metrics, const PushSend& request,
                                               const std::stop_token& stop);

} // namespace touchline::push
