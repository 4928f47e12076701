#include "actors/runtime/subscriptions/subscription_list.hpp"

#include "actors/runtime/subscriptions/webhook_rules.hpp"
#include "messages/runtime/event_checks.hpp"
#include "messages/runtime/feeds.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace touchline::actors {

namespace {

FeedDemand demand_for(const std::string& feed, bool is_wanted) {
  FeedDemand out;
  out.set_feed(feed);
  out.set_is_wanted(is_wanted);
  return out;
}

void move_subscription(Subscription& own, const SubscriptionEvent::Moved& moved) {
  own.set_position(moved.position());
  if (moved.acknowledged_ms() != 0)
    own.set_acknowledged_ms(moved.acknowledged_ms());
  if (moved.history_end() != 0)
    own.set_history_end(moved.history_end());
}

} // namespace

std::optional<phrase> check_subscription_name(std::string_view name) {
  static constexpr field_name name_field{"subscription.name", "The name"};
  if (auto why = check_key(name_field, name))
    return why;
  // Clients resolve such a part of a URL before they send it.
  if (name == "." || name == "..")
    return check_key(name_field, {});
  return std::nullopt;
}

const Subscription* find_subscription(const Subscriptions& all, std::string_view name) {
  const auto found = std::ranges::find(all.subscriptions(), name, &Subscription::name);
  return found == all.subscriptions().end() ? nullptr : &*found;
}

refusal unknown_subscription(std::string_view name) {
  return {NOT_FOUND, phrase("subscription.unknown", "There is no subscription called \"{name}\".",
                            {{"name", excerpt(name)}})};
}

decided<SubscriptionEvent> subscription_list::decide(const state& all,
                                                     const SubscriptionCreate& message,
                                                     const header& head) {
  const auto& wanted = message.subscription();
  if (auto why = check_subscription_name(wanted.name()))
    return refuse(INVALID_ARGUMENT, std::move(*why));
  if (find_subscription(all, wanted.name()))
    return refuse(CONFLICT, phrase("subscription.exists",
                                   "The name \"{name}\" is already in use. Choose another name.",
                                   {{"name", wanted.name()}}));
  if (all.subscriptions_size() >= max_feed_subscriptions
      || std::ranges::count(all.subscriptions(), wanted.owner(), &Subscription::owner)
           >= max_account_subscriptions)
    return refuse(TOO_LARGE,
                  phrase("subscription.too-many",
                         "There can be {own} subscriptions and webhooks for each account, and "
                         "{all} in total. Delete one first.",
                         {{"own", max_account_subscriptions}, {"all", max_feed_subscriptions}}));
  event change;
  change.set_name(wanted.name());
  auto& created = *change.mutable_created();
  created = wanted;
  created.set_created_ms(head.time_ms);
  // A deleted webhook of the same name has had none of its versions.
  if (created.has_webhook())
    created.mutable_webhook()->mutable_status()->set_version(static_cast<uint64_t>(head.time_ms));
  decision<event> out;
  if (all.subscriptions().empty())
    out.send(demand_for(message.feed(), true));
  return out.answer_with(created).record(std::move(change));
}

decided<SubscriptionEvent> subscription_list::decide(const state& all,
                                                     const SubscriptionDelete& message,
                                                     const header&) {
  if (!find_subscription(all, message.name()))
    return tl::unexpected{unknown_subscription(message.name())};
  event change;
  change.set_name(message.name());
  change.set_deleted(true);
  decision<event> out;
  if (all.subscriptions_size() == 1)
    out.send(demand_for(message.feed(), false));
  return out.record(std::move(change));
}

decided<SubscriptionEvent> subscription_list::decide(const state& all,
                                                     const SubscriptionMove& message,
                                                     const header& head) {
  const auto* found = find_subscription(all, message.name());
  if (!found)
    return tl::unexpected{unknown_subscription(message.name())};
  if ((message.position() == found->position() && message.history_end() <= found->history_end())
      || (message.position() < found->position() && !message.is_replay()))
    return decision<event>{}.answer_with(*found);
  event change;
  change.set_name(message.name());
  change.mutable_moved()->set_position(message.position());
  change.mutable_moved()->set_acknowledged_ms(message.is_replay() ? 0 : head.time_ms);
  change.mutable_moved()->set_history_end(message.history_end());
  auto after = *found;
  move_subscription(after, change.moved());
  return decision<event>{}.record(std::move(change)).answer_with(after);
}

decided<SubscriptionEvent> subscription_list::decide(const state& all,
                                                     const SubscriptionGet& message,
                                                     const header&) {
  const auto* found = find_subscription(all, message.name());
  if (!found)
    return tl::unexpected{unknown_subscription(message.name())};
  return decision<event>{}.answer_with(*found);
}

decided<SubscriptionEvent> subscription_list::decide(const state& all, const SubscriptionList&,
                                                     const header&) {
  return decision<event>{}.answer_with(all);
}

void subscription_list::apply(state& all, const event& change) {
  auto& list = *all.mutable_subscriptions();
  if (change.has_created()) {
    *list.Add() = change.created();
    std::sort(list.pointer_begin(), list.pointer_end(),
              [](const auto* a, const auto* b) { return a->name() < b->name(); });
  } else if (change.has_moved()) {
    move_subscription(item_of_event(list, change.name(), &Subscription::name), change.moved());
  } else if (change.has_webhook()) {
    apply_webhook_event(item_of_event(list, change.name(), &Subscription::name), change.webhook());
  } else if (change.deleted()) {
    list.erase(position_of_event(list, change.name(), &Subscription::name));
  }
}

} // namespace touchline::actors
