// The field `chat` of a webhook in the API.
#pragma once

#include "messages/runtime/subscriptions.pb.h"
#include "nodes/front/dispatch/gateway_hooks.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace touchline::front {

/// Reads the field, and has the application check it. Blocks.
tl::expected<WebhookChat, problem> read_webhook_chat(const nlohmann::json& given,
                                                     const std::string& tenant,
                                                     gateway_hooks& hooks);

nlohmann::json webhook_chat_json(const WebhookChat& chat);
nlohmann::json webhook_chat_schema();

} // namespace touchline::front
