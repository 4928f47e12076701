// Secrets and signatures as Standard Webhooks 1.0.0 specifies them.
#pragma once

#include "messages/runtime/subscriptions.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::front {

/// "whsec_" and 32 random bytes in Base64.
std::string new_webhook_secret();

/// The header lines webhook-id, webhook-timestamp and webhook-signature for a body.
std::vector<std::string> signature_headers(const WebhookSecrets& secrets, const std::string& id,
                                           int64_t time_ms, const std::string& body);

} // namespace touchline::front
