#include "actors/runtime/subscriptions/webhook_rules.hpp"

#include "touchline/time.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

bool is_webhook_ready(const WebhookStatus& status, int64_t time_ms) {
  constexpr auto longest_ms = max_webhook_retry_ms + max_webhook_jitter_ms(max_webhook_retry_ms);
  const auto due_ms = std::max(status.retry_ms(), status.lease().until_ms());
  return status.pause() == WebhookStatus::NOT_PAUSED
         && (is_future_dated(status.wait_began_ms(), time_ms)
             || is_due_or_misdated(due_ms, time_ms, longest_ms));
}

void add_webhook_delivery(google::protobuf::RepeatedPtrField<WebhookDelivery>& list,
                          WebhookDelivery added) {
  *list.Add() = std::move(added);
  if (list.size() > max_webhook_deliveries)
    list.DeleteSubrange(0, 1);
}

void apply_webhook_event(Subscription& own, const WebhookEvent& change) {
  auto& hook = *own.mutable_webhook();
  if (change.has_url())
    hook.set_url(change.url());
  if (change.has_plain_json())
    hook.set_plain_json(change.plain_json());
  if (change.has_chat())
    *hook.mutable_chat() = change.chat();
  if (change.has_owner())
    own.set_owner(change.owner());
  if (change.has_secrets())
    *hook.mutable_secrets() = change.secrets();
  if (change.has_status())
    *hook.mutable_status() = change.status();
  for (const auto& call : change.deliveries())
    add_webhook_delivery(*hook.mutable_deliveries(), call);
}

} // namespace touchline::actors
