// Webhooks as the HTTP API shows them, and the schemas that describe that.
#pragma once

#include "nodes/front/subscriptions/subscription_requests.hpp"
#include "text/json_schema.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace touchline::front {

/// Without its secrets and deliveries.
nlohmann::json webhook_json(const std::string& tenant, const Subscription& subscription,
                            const nodes::feed_end& end);

nlohmann::json delivery_json(const WebhookDelivery& delivery);

namespace json_schema {

using namespace touchline::json_schema;

/// `webhook_json`, with the optional fields `secret` and `deliveries`.
named_schema webhook_schema();
named_schema webhook_list_schema();
named_schema delivery_schema();
named_schema new_webhook_schema();
named_schema webhook_change_schema();

} // namespace json_schema

} // namespace touchline::front
