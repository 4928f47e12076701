// What the entities and the gateways share about webhooks.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors {

/// The calls that a webhook remembers. Older ones are dropped.
inline constexpr int max_webhook_deliveries = 20;

/// The delay between attempts doubles up to this. A receiver cannot ask for a longer one either.
inline constexpr int64_t max_webhook_retry_ms = 3'600'000;

/// The most that is added to a delay, so that webhooks that fail together retry at different times.
constexpr int64_t max_webhook_jitter_ms(int64_t delay_ms) noexcept {
  constexpr int64_t parts = 10;
  return delay_ms / parts;
}

/// How long a replaced secret still signs, beside the new one.
inline constexpr int64_t webhook_secret_overlap_ms = 86'400'000;

/// Whether a gateway may claim the webhook at this time. A delay or lease that a wrong clock has
/// put into the future does not count.
bool is_webhook_ready(const WebhookStatus& status, int64_t time_ms);

/// Adds a call to a list, and drops the oldest beyond the limit.
void add_webhook_delivery(google::protobuf::RepeatedPtrField<WebhookDelivery>& list,
                          WebhookDelivery added);

void apply_webhook_event(Subscription& own, const WebhookEvent& change);

} // namespace touchline::actors
