// The durable subscriptions of one feed.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "messages/runtime/webhooks.hpp"
#include "touchline/entity.hpp"

#include <optional>
#include <string_view>

namespace touchline::actors {

/// The subscriptions of one feed, and of one account among them. A further one is refused.
inline constexpr int max_feed_subscriptions = 500;
inline constexpr int max_account_subscriptions = 20;

/// What is wrong with the name of a subscription, if anything.
std::optional<phrase> check_subscription_name(std::string_view name);

/// Null if there is none with this name.
const Subscription* find_subscription(const Subscriptions& all, std::string_view name);

/// Why a subscription cannot be used: it does not exist, or the caller may not know that it does.
refusal unknown_subscription(std::string_view name);

/// The kind "event-subscriptions" of the context "operations".
struct subscription_list {
  static constexpr std::string_view kind = "event-subscriptions";
  using state = Subscriptions;
  using event = SubscriptionEvent;
  using messages
    = message_list<SubscriptionCreate, SubscriptionDelete, SubscriptionMove, SubscriptionGet,
                   SubscriptionList, WebhookChange, WebhookClaim, WebhookReport>;

  static decided<event> decide(const state&, const SubscriptionCreate&, const header&);
  static decided<event> decide(const state&, const SubscriptionDelete&, const header&);
  static decided<event> decide(const state&, const SubscriptionMove&, const header&);
  static decided<event> decide(const state&, const SubscriptionGet&, const header&);
  static decided<event> decide(const state&, const SubscriptionList&, const header&);

  /// In webhook_commands.cpp. Whoever resumes a webhook whose owner lost their rights becomes its
  /// owner. The reply has no secrets.
  static decided<event> decide(const state&, const WebhookChange&, const header&);

  /// These refuse a gateway that another has overtaken, so that its attempt leaves no record.
  static decided<event> decide(const state&, const WebhookClaim&, const header&);
  static decided<event> decide(const state&, const WebhookReport&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
