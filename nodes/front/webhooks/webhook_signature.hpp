// Secrets and signatures as Standard Webhooks 1.0.0 specifies them.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/subscriptions.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::front {

/// "whsec_" and 32 random bytes in Base64.
std::string new_webhook_secret();

/// The header lines webhook-id, webhook-timestamp and webhook-signature for a body. The previous
/// secret signs too, until its end has certainly been reached.
std::vector<std::string> signature_headers(const WebhookSecrets& secrets, const std::string& id,
                                           const clock_reading& time, const std::string& body);

} // namespace touchline::front
