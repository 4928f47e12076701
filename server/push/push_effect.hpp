// The effect push.send: has a gateway write a batch of alerts, and posts them (RFC 8030).
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "messages/league/push/push.hpp"
#include "server/shared/effects/effect_host.hpp"
#include "server/shared/settings/push_settings.hpp"
#include "touchline/signing.hpp"

#include <caf/telemetry/metric_registry.hpp>

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

namespace touchline::push {

/// Batches that a node sends at a time.
inline constexpr uint32_t max_push_senders = 4;
/// After this time, the rest of a batch is deferred.
inline constexpr int64_t max_push_batch_ms = 60'000;
/// The delay before a retry doubles from the first to the longest.
inline constexpr int64_t first_push_retry_ms = 2'000;
inline constexpr int64_t max_push_retry_ms = 3'600'000;
/// How long a push service keeps an alert for a device that is offline.
inline constexpr int64_t push_ttl_seconds = 86'400;

/// A service can be busy for just one device. After this many in a row, a mailing waits for it.
inline constexpr int max_busy_push_replies = 3;
/// Delays that a node remembers. One more replaces the least recently used.
inline constexpr size_t max_push_pauses = 10'000;

/// The delays that push services have asked for with Retry-After, on the steady clock. Thread safe.
class push_pauses {
public:
  void add(const std::string& key, int64_t until_ms);
  bool holds(const std::string& key, int64_t now_ms);

private:
  std::mutex mutex_;
  actors::recent_table<int64_t> ends_{max_push_pauses};
};

/// How long a VAPID token is reused. Apple asks senders to renew it at most once an hour.
inline constexpr int64_t push_token_reuse_ms = 21'600'000;
/// Tokens that a node remembers. One more replaces the least recently used.
inline constexpr size_t max_push_tokens = 1'024;

/// The VAPID tokens that a node has signed (RFC 8292). Thread safe.
class push_tokens {
public:
  /// The header Authorization for a push service. `contact` may be empty.
  std::optional<std::string> authorization(const signing_key& key, const std::string& audience,
                                           const std::string& contact, int64_t now_ms);

private:
  struct token {
    int64_t signed_ms = 0;
    std::string header;
  };

  std::mutex mutex_;
  actors::recent_table<token> tokens_{max_push_tokens};
};

/// What a node keeps from one batch to the next.
struct push_memory {
  push_pauses pauses;
  push_tokens tokens;
};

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
tl::expected<PushOutcome, refusal> send_alerts(const server::effect_host& host,
                                               const server::push_settings& settings,
                                               const push_metrics& metrics, push_memory& memory,
                                               const PushSend& request,
                                               const std::stop_token& stop);

} // namespace touchline::push
