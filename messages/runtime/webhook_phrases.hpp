// What the page and emails say about a webhook.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "touchline/phrase.hpp"

#include <string>

namespace touchline {

/// Tells the owner why a webhook was paused automatically.
inline phrase webhook_pause_text(const std::string& name, WebhookStatus::Pause pause) {
  const phrase_parameter webhook{"name", name};
  if (pause == WebhookStatus::GONE)
    return phrase("webhook.paused-gone",
                  "The webhook \"{name}\" was paused because its receiver says that the address is "
                  "no longer valid. "
                  "Change the address, then resume the webhook.",
                  {webhook});
  if (pause == WebhookStatus::RIGHTS)
    return phrase("webhook.paused-rights",
                  "The webhook \"{name}\" was paused because its owner no longer has the rights "
                  "for it. An administrator can resume it, and becomes its owner.",
                  {webhook});
  return phrase("webhook.paused-failures",
                "The webhook \"{name}\" was paused because its deliveries kept failing. Check the "
                "receiver, then resume the webhook.",
                {webhook});
}

} // namespace touchline
