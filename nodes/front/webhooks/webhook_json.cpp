#include "nodes/front/webhooks/webhook_json.hpp"

#include "nodes/front/webhooks/webhook_chat.hpp"
#include "nodes/front/webhooks/webhook_connection.hpp"
#include "text/json_schema.hpp"

#include <array>
#include <utility>

namespace touchline::front {

namespace {

/// By the numbers of the enums' values.
constexpr std::array webhook_pause_names{"", "owner", "failures", "gone", "rights"};
constexpr std::array delivery_error_names{"",         "timeout", "connection",      "tls",
                                          "redirect", "status",  "host-not-allowed"};
static_assert(webhook_pause_names.size() == WebhookStatus::Pause_ARRAYSIZE);
static_assert(delivery_error_names.size() == WebhookDelivery::Error_ARRAYSIZE);

/// A value that this version does not know has the empty name.
const char* enum_name_in(const auto& names, int value) {
  const auto index = static_cast<size_t>(value);
  return index < names.size() ? names[index] : "";
}

const char* webhook_state(const WebhookStatus& status) {
  if (status.pause() != WebhookStatus::NOT_PAUSED)
    return "paused";
  return status.failures() > 0 ? "retrying" : "active";
}

} // namespace

nlohmann::json webhook_json(const std::string& tenant, const Subscription& subscription,
                            const nodes::feed_end& end) {
  const auto& status = subscription.webhook().status();
  auto out = subscription_json(tenant, subscription, end);
  out["url"] = subscription.webhook().url();
  out["private_data"] = subscription.webhook().private_data();
  out["content_type"] = content_type_of(subscription.webhook());
  if (subscription.webhook().has_chat())
    out["chat"] = webhook_chat_json(subscription.webhook().chat());
  out["state"] = webhook_state(status);
  out["pause_reason"] = enum_name_in(webhook_pause_names, status.pause());
  out["failures"] = status.failures();
  out["retry_ms"] = status.retry_ms();
  return out;
}

nlohmann::json delivery_json(const WebhookDelivery& delivery) {
  return {{"time_ms", delivery.time_ms()},
          {"position", delivery.position()},
          {"event_id", delivery.event_id()},
          {"type", delivery.type()},
          {"status", delivery.status()},
          {"error", enum_name_in(delivery_error_names, delivery.error())},
          {"duration_ms", delivery.duration_ms()}};
}

namespace json_schema {

using namespace touchline::json_schema;

namespace {

json webhook_choice(const char* description, json values) {
  auto out = text(description);
  out["enum"] = std::move(values);
  return out;
}

json webhook_list_field(const char* description, json items) {
  auto out = list_of(std::move(items));
  out["description"] = description;
  return out;
}

json private_data_field() {
  return flag("True if events have all that the owner may see. By default they have only what is "
              "public, and so no hidden names.");
}

json webhook_content_type_field() {
  return webhook_choice("The Content-Type of its calls, by default application/cloudevents+json. "
                        "The body is the same with both.",
                        json::array({cloud_event_content_type, plain_json_content_type}));
}

json webhook_url_field() {
  return text("The URL that events are posted to. Its host must be allowed by the operator.");
}

} // namespace

named_schema webhook_schema() {
  auto fields = subscription_fields();
  fields["url"] = webhook_url_field();
  fields["private_data"] = private_data_field();
  fields["content_type"] = webhook_content_type_field();
  fields["chat"] = webhook_chat_schema();
  fields["state"] = webhook_choice("Whether events are being sent.",
                                   json::array({"active", "retrying", "paused"}));
  fields["pause_reason"] = webhook_choice("Why it is paused, or empty.", webhook_pause_names);
  fields["failures"] = number("The calls that have failed since the last success.");
  fields["retry_ms"]
    = number("When the next attempt is due, in milliseconds since the Unix epoch, or 0.");
  fields["secret"] = text("The signing secret. Only the response that creates it has it.");
  fields["deliveries"]
    = webhook_list_field("The latest 20 calls, newest first. Only a GET of one webhook has them.",
                         reference(delivery_schema().name));
  return {"WebhookDetails", object_of(std::move(fields), {"chat", "secret", "deliveries"})};
}

named_schema webhook_list_schema() {
  return {"WebhookList",
          object_of(
            {{"allowed_hosts", webhook_list_field("The hosts that webhooks may call.", text())},
             {"content_types", webhook_list_field("The content types that a webhook can have now. "
                                                  "An unfinished upgrade has only the default.",
                                                  text())},
             {"webhooks", webhook_list_field("The webhooks, sorted by name.",
                                             reference(webhook_schema().name))}})};
}

named_schema delivery_schema() {
  return {"WebhookCall",
          object_of({{"time_ms", number("When it began, in milliseconds since the Unix epoch.")},
                     {"position", number("The event's position, or 0 for a test.")},
                     {"event_id", text("The event's ID.")},
                     {"type", text("The event's type.")},
                     {"status", number("The HTTP status of the response, or 0 if there was none.")},
                     {"error", webhook_choice("Why it failed, or empty.", delivery_error_names)},
                     {"duration_ms", number("How long it took, in milliseconds.")}})};
}

named_schema new_webhook_schema() {
  auto fields = new_subscription_fields();
  fields["url"] = webhook_url_field();
  fields["private_data"] = private_data_field();
  fields["content_type"] = webhook_content_type_field();
  fields["chat"] = webhook_chat_schema();
  return {"NewWebhook", object_of(std::move(fields),
                                  {"filter", "start", "private_data", "content_type", "chat"})};
}

named_schema webhook_change_schema() {
  return {"WebhookUpdate",
          object_of({{"paused", flag("True pauses it. False resumes it, and retries at once.")},
                     {"url", webhook_url_field()},
                     {"chat", webhook_chat_schema()},
                     {"content_type", webhook_content_type_field()}},
                    {"paused", "url", "content_type", "chat"})};
}

} // namespace json_schema

} // namespace touchline::front
