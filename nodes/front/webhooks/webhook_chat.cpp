#include "nodes/front/webhooks/webhook_chat.hpp"

#include "nodes/front/subscriptions/chat_message.hpp"
#include "text/json_schema.hpp"

#include <utility>

namespace touchline::front {

namespace {

bool is_chat_object(const nlohmann::json& given) {
  if (!given.is_object())
    return false;
  for (const auto& x : given.items())
    if (!x.value().is_string()
        || (x.key() != "service" && x.key() != "language" && x.key() != "topic"))
      return false;
  const auto service = given.value("service", "");
  return service == "slack" || service == "discord";
}

} // namespace

tl::expected<WebhookChat, problem> read_webhook_chat(const nlohmann::json& given,
                                                     const std::string& tenant,
                                                     gateway_hooks& hooks) {
  if (!is_chat_object(given))
    return tl::unexpected{wrong(INVALID_ARGUMENT,
                                "The field chat must be an object whose service is slack or "
                                "discord. It may also have the texts language and topic.",
                                "chat")};
  WebhookChat out;
  out.set_service(given.at("service") == "slack" ? WebhookChat::SLACK : WebhookChat::DISCORD);
  out.set_language(given.value("language", "en"));
  out.set_topic(given.value("topic", ""));
  const auto writer = hooks.make_chat_writer(tenant, out.language(), out.topic());
  if (!writer)
    return tl::unexpected{wrong(
      INVALID_ARGUMENT, "This application cannot post to a chat. Omit the field chat.", "chat")};
  if (auto why = writer->check())
    return tl::unexpected{std::move(*why)};
  return out;
}

nlohmann::json webhook_chat_json(const WebhookChat& chat) {
  return {{"service", chat.service() == WebhookChat::SLACK ? "slack" : "discord"},
          {"language", chat.language()},
          {"topic", chat.topic()}};
}

nlohmann::json webhook_chat_schema() {
  auto service = json_schema::text("The format of the messages.");
  service["enum"] = nlohmann::json::array({"slack", "discord"});
  auto out = json_schema::object_of(
    {{"service", std::move(service)},
     {"language", json_schema::text("A two-letter tag. The default is en.")},
     {"topic", json_schema::text("The key of what the sentences must be about. Empty for all.")}},
    {"language", "topic"});
  out["description"] = "Present if it posts sentences to a chat group instead of events. Its URL "
                       "is then a secret, and responses have only the origin.";
  return out;
}

} // namespace touchline::front
