// Posts signed events to a webhook's receiver.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "nodes/front/subscriptions/subscription_events.hpp"
#include "nodes/front/webhooks/webhook_options.hpp"

#include <atomic>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::front {

/// The connection is closed after this much of a response's body. The status still counts.
inline constexpr size_t max_webhook_response_bytes = 65'536;

/// The content types of a call. The body is the same CloudEvent with both.
inline constexpr const char* cloud_event_content_type = "application/cloudevents+json";
inline constexpr const char* plain_json_content_type = "application/json";

/// The content type of a webhook's calls.
inline const char* content_type_of(const Webhook& hook) {
  return hook.plain_json() || hook.has_chat() ? plain_json_content_type : cloud_event_content_type;
}

/// Keeps its connection open between calls. Belongs to one thread.
class webhook_connection {
public:
  /// A call is abandoned once `is_closing` is true. The arguments must outlive the connection.
  webhook_connection(const webhook_options& options, const actors::clock& time,
                     const std::atomic<bool>& is_closing);

  /// Calls the webhook if its host is allowed. Nothing if the call was abandoned.
  std::optional<WebhookDelivery> post(const Webhook& hook, const cloud_event& event);

  /// Posts any body with these header lines, to a URL that the caller has checked. Adds the status,
  /// error and duration to `out`. Nothing if the call was abandoned.
  std::optional<WebhookDelivery> send(const webhook_url& url, std::vector<std::string> lines,
                                      const std::string& body, WebhookDelivery out = {});

  /// The delay that the last response asked for with Retry-After, or 0.
  int64_t retry_after_ms() const noexcept { return retry_after_ms_; }

private:
  const webhook_options& options_;
  const actors::clock& time_;
  const std::atomic<bool>& is_closing_;
  std::unique_ptr<void, void (*)(void*)> curl_;
  int64_t retry_after_ms_ = 0;
};

} // namespace touchline::front
