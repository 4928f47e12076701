// How a list of subscriptions decides the commands about its webhooks.
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "actors/runtime/subscriptions/webhook_rules.hpp"
#include "messages/runtime/codec.hpp"
#include "messages/runtime/revision.hpp"
#include "touchline/retry_policy.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

using webhook_decision = decision<SubscriptionEvent>;

/// Discord answers 404 for a deleted webhook and 401 for a wrong token, and blocks a server that
/// keeps calling. Another website may answer so by mistake, such as during a deployment.
bool is_webhook_gone(const Webhook& hook, uint32_t status) {
  constexpr uint32_t unauthorised = 401;
  constexpr uint32_t not_found = 404;
  constexpr uint32_t gone = 410;
  return status == gone || (hook.has_chat() && (status == not_found || status == unauthorised));
}

const Subscription* find_webhook(const Subscriptions& all, const std::string& name) {
  const auto* found = find_subscription(all, name);
  return found && found->has_webhook() ? found : nullptr;
}

tl::unexpected<refusal> refuse_overtaken() {
  return refuse(CONFLICT, "The webhook has changed, or another gateway is calling it.");
}

WebhookEvent& add_webhook_event(webhook_decision& out, const Subscription& own) {
  auto& change = out.events.emplace_back();
  change.set_name(own.name());
  return *change.mutable_webhook();
}

/// Adds the next version of the status to an event.
WebhookStatus& change_webhook_status(WebhookEvent& change, const Subscription& own) {
  auto& status = *change.mutable_status();
  status = own.webhook().status();
  status.set_version(status.version() + 1);
  return status;
}

void add_webhook_move(webhook_decision& out, const Subscription& own, uint64_t position,
                      int64_t acknowledged_ms) {
  auto& change = out.events.emplace_back();
  change.set_name(own.name());
  change.mutable_moved()->set_position(position);
  change.mutable_moved()->set_acknowledged_ms(acknowledged_ms);
}

void forget_webhook_failures(WebhookStatus& status) {
  status.clear_failures();
  status.clear_retry_ms();
}

void begin_webhook_wait(WebhookStatus& status, const header& head) {
  const auto& field
    = *WebhookStatus::descriptor()->FindFieldByNumber(WebhookStatus::kWaitBeganMsFieldNumber);
  if (allows(head, added_in(field)))
    status.set_wait_began_ms(head.time_ms);
}

int64_t webhook_retry_delay_ms(const WebhookReport& report, uint32_t failures) {
  const retry_policy retries{std::max<int64_t>(report.first_retry_ms(), 1), max_webhook_retry_ms};
  const auto delay_ms
    = std::clamp(report.retry_after_ms(), retries.delay_ms(failures), max_webhook_retry_ms);
  // The report has the random ID of its lease, so its hash is as good as a random number.
  const auto choices = static_cast<uint64_t>(max_webhook_jitter_ms(delay_ms)) + 1;
  return delay_ms + static_cast<int64_t>(content_hash(0, report) % choices);
}

void count_webhook_failure(WebhookStatus& status, const Webhook& hook, const WebhookReport& report,
                           const header& head) {
  status.set_failures(status.failures() + 1);
  status.clear_retry_ms();
  if (is_webhook_gone(hook, report.deliveries().rbegin()->status()))
    return status.set_pause(WebhookStatus::GONE);
  // A receiver that checks timestamps rejects every call while the clock is wrong.
  if (status.failures() >= report.max_attempts() && !head.doubt.is_doubted())
    return status.set_pause(WebhookStatus::FAILURES);
  status.set_retry_ms(head.time_ms + webhook_retry_delay_ms(report, status.failures()));
  begin_webhook_wait(status, head);
}

void apply_webhook_outcome(WebhookStatus& status, const Webhook& hook, const WebhookReport& report,
                           const header& head) {
  const auto& calls = report.deliveries();
  if (report.lacks_rights()) {
    status.set_pause(WebhookStatus::RIGHTS);
    status.clear_retry_ms();
    return;
  }
  // Without a call, the event that failed is no longer there to be sent.
  if (calls.empty() || calls.begin()->error() == WebhookDelivery::NONE)
    forget_webhook_failures(status);
  if (!calls.empty() && calls.rbegin()->error() != WebhookDelivery::NONE)
    count_webhook_failure(status, hook, report, head);
}

} // namespace

decided<SubscriptionEvent> subscription_list::decide(const state& all, const WebhookChange& message,
                                                     const header& head) {
  const auto* own = find_webhook(all, message.name());
  if (!own)
    return tl::unexpected{unknown_subscription(message.name())};
  if ((message.has_chat() || message.has_chat_url()) && !own->webhook().has_chat())
    return refuse(INVALID_ARGUMENT,
                  "This webhook does not post to a chat. Create a new webhook for the chat.");
  webhook_decision out;
  if (message.has_position()) {
    add_webhook_move(out, *own, message.position(), 0);
    out.events.back().mutable_moved()->set_history_end(message.history_end());
  }
  auto& change = add_webhook_event(out, *own);
  auto& status = change_webhook_status(change, *own);
  const bool resumes = message.has_paused() && !message.paused();
  if (resumes && status.pause() == WebhookStatus::RIGHTS && !head.by.account.empty())
    change.set_owner(head.by.account);
  if (resumes)
    status.clear_pause();
  else if (message.paused() && status.pause() == WebhookStatus::NOT_PAUSED)
    status.set_pause(WebhookStatus::BY_OWNER);
  if (message.has_url())
    change.set_url(message.url());
  if (message.has_plain_json())
    change.set_plain_json(message.plain_json());
  if (message.has_chat())
    *change.mutable_chat() = message.chat();
  if (message.has_chat_url() || message.has_new_secret())
    *change.mutable_secrets() = own->webhook().secrets();
  if (message.has_chat_url())
    change.mutable_secrets()->set_chat_url(message.chat_url());
  if (message.has_new_secret()) {
    auto& secrets = *change.mutable_secrets();
    secrets.set_current(message.new_secret());
    secrets.set_previous(own->webhook().secrets().current());
    secrets.set_previous_until_ms(head.latest_ms() + webhook_secret_overlap_ms);
  }
  status.clear_retry_ms();
  if (status.pause() == WebhookStatus::NOT_PAUSED)
    status.clear_failures();
  // The lease stays, so that no other gateway calls while its holder still does.
  if (status.has_lease()) {
    status.mutable_lease()->set_is_outdated(true);
    status.mutable_lease()->set_is_replayed(status.lease().is_replayed() || message.has_position());
  }
  auto after = *own;
  apply_webhook_event(after, change);
  if (message.has_position())
    after.set_position(message.position());
  after.mutable_webhook()->clear_secrets();
  after.mutable_webhook()->clear_deliveries();
  return out.answer_with(after);
}

decided<SubscriptionEvent> subscription_list::decide(const state& all, const WebhookClaim& message,
                                                     const header& head) {
  const auto* own = find_webhook(all, message.name());
  if (!own)
    return tl::unexpected{unknown_subscription(message.name())};
  if (message.lease().empty() || message.lease_ms() <= 0
      || message.lease_ms() > max_webhook_retry_ms)
    return refuse(INVALID_ARGUMENT, "A claim needs a lease ID and a duration of up to an hour.");
  const auto& before = own->webhook().status();
  if (message.version() != before.version() || !is_webhook_ready(before, head.time_ms))
    return refuse_overtaken();
  webhook_decision out;
  auto& status = change_webhook_status(add_webhook_event(out, *own), *own);
  // A misdated delay would otherwise count again, from the new beginning.
  if (status.retry_ms() > head.time_ms)
    status.set_retry_ms(head.time_ms);
  begin_webhook_wait(status, head);
  auto& lease = *status.mutable_lease();
  lease.Clear();
  lease.set_id(message.lease());
  lease.set_until_ms(head.time_ms + message.lease_ms());
  return out;
}

decided<SubscriptionEvent> subscription_list::decide(const state& all, const WebhookReport& message,
                                                     const header& head) {
  const auto* own = find_webhook(all, message.name());
  if (!own)
    return tl::unexpected{unknown_subscription(message.name())};
  webhook_decision out;
  if (message.is_test()) {
    *add_webhook_event(out, *own).mutable_deliveries() = message.deliveries();
    return out;
  }
  const auto& before = own->webhook().status();
  const bool has_lease = !message.lease().empty();
  if (has_lease ? message.lease() != before.lease().id()
                : message.version() != before.version() || !is_webhook_ready(before, head.time_ms))
    return refuse_overtaken();
  const bool is_replayed = has_lease && before.lease().is_replayed();
  if (!is_replayed && message.position() > own->position())
    add_webhook_move(out, *own, message.position(), head.time_ms);
  auto& change = add_webhook_event(out, *own);
  *change.mutable_deliveries() = message.deliveries();
  auto& status = change_webhook_status(change, *own);
  status.clear_lease();
  // A gateway can stop before its first call, which says nothing about the receiver.
  if (has_lease && (before.lease().is_outdated() || message.deliveries().empty()))
    return out;
  apply_webhook_outcome(status, own->webhook(), message, head);
  if (status.pause() != WebhookStatus::NOT_PAUSED && !message.lacks_owner()) {
    WebhookPaused notice;
    notice.set_owner(own->owner());
    notice.set_feed(message.feed());
    notice.set_name(own->name());
    notice.set_pause(status.pause());
    out.send(std::move(notice));
  }
  return out;
}

} // namespace touchline::actors
