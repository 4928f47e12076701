#include "nodes/front/webhooks/webhook_batch.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/webhook_rules.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/webhooks.hpp"
#include "nodes/front/subscriptions/chat_message.hpp"
#include "nodes/front/webhooks/webhook_connection.hpp"
#include "touchline/signing.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <future>
#include <memory>
#include <utility>

namespace touchline::front {

namespace {

/// After a batch that found no work: time for the watch to learn that too.
constexpr int64_t webhook_idle_rest_ms = 300;
/// While the application holds back a tenant's webhooks.
constexpr int64_t webhook_held_rest_ms = 2'000;
/// How long a gateway that is closing waits for an answer.
constexpr int64_t webhook_closing_timeout_ms = 1'000;

std::string random_webhook_id() {
  constexpr size_t id_bytes = 16;
  return random_hex(id_bytes);
}

/// How long a chat must wait before its next post. The last call is stored, so this holds whichever
/// gateway made it. A call that a wrong clock has put into the future does not count.
int64_t chat_wait_ms(const Webhook& hook, int64_t now_ms) {
  if (!hook.has_chat() || hook.deliveries().empty())
    return 0;
  const auto& last = *hook.deliveries().rbegin();
  const auto wait_ms = last.time_ms() + last.duration_ms() + chat_interval_ms - now_ms;
  return wait_ms > 2 * chat_interval_ms ? 0 : std::max<int64_t>(wait_ms, 0);
}

/// The calls and commands of one thread about one webhook.
class webhook_batch {
public:
  webhook_batch(webhook_services& services, const webhook_id& id)
    : services_{services},
      options_{services.base.config.webhooks},
      time_{services.base.time},
      client_{services.base.client_for({})},
      connection_{options_, time_, services.is_closing},
      id_{id} {
    report_.set_feed(id.feed);
    report_.set_name(id.name);
    report_.set_first_retry_ms(options_.first_retry_ms);
    report_.set_max_attempts(options_.attempts);
  }

  int64_t run(const webhook_watch& watch) {
    if (services_.hooks.holds_webhooks(std::string{tenant_of_feed(id_.feed)}))
      return webhook_held_rest_ms;
    SubscriptionGet question;
    question.set_feed(id_.feed);
    question.set_name(id_.name);
    const auto found = ask<Subscription>(std::move(question));
    if (!found)
      return webhook_idle_rest_ms;
    const auto& status = found->webhook().status();
    if (!found->has_webhook() || !actors::is_webhook_ready(status, time_.now_ms()))
      return webhook_idle_rest_ms;
    if (const auto wait_ms = chat_wait_ms(found->webhook(), time_.now_ms()); wait_ms > 0)
      return wait_ms;
    report_.set_version(status.version());
    report_.set_position(found->position());
    const auto owner = current_rights(found->owner());
    if (!owner && owner.error() != NOT_FOUND)
      return webhook_idle_rest_ms;
    if (!owner || !policy().sees_all(*owner, tenant_of_feed(id_.feed))) {
      report_.set_lacks_rights(true);
      report_.set_lacks_owner(!owner);
      return finish(false);
    }
    // A receiver that is failing will probably not get beyond the first event.
    const bool sends_one = status.failures() > 0 || found->webhook().has_chat();
    const auto page = read_events(services_.base, services_.hooks, *owner, id_.feed, *found,
                                  found->position(), sends_one ? 1 : max_webhook_batch_events);
    if (!page) {
      failure_ = page.error().detail.text();
      return webhook_idle_rest_ms;
    }
    if (page->position == found->position())
      return webhook_idle_rest_ms;
    if (page->events.empty())
      report_.set_position(page->position);
    else if (!deliver(watch, found->webhook(), *page))
      return webhook_idle_rest_ms;
    return finish(page->lag > 0 || report_.position() < page->position);
  }

  std::optional<WebhookDelivery> test(const Webhook& hook) {
    const auto data = nlohmann::json{{"name", id_.name}, {"tenant", tenant_of_feed(id_.feed)}};
    auto event = make_cloud_event(0, "test_" + random_webhook_id(), "webhook.test", id_.name,
                                  time_.now_ms(), data.dump());
    if (hook.has_chat())
      if (const auto writer = services_.hooks.make_chat_writer(
            tenant_of_feed(id_.feed), hook.chat().language(), hook.chat().topic()))
        event.json = chat_message(hook.chat().service(), {writer->test_sentence()}, *writer);
    auto out = call(hook, event);
    report_.set_is_test(true);
    if (out)
      finish(false);
    return out;
  }

  /// Why the cluster's data could not be read or written, if so.
  const std::optional<std::string>& failure() const noexcept { return failure_; }

private:
  template <class Reply, class Message>
  tl::expected<Reply, ErrorCode> ask(Message message) {
    const auto until_ms = time_.steady_ms() + webhook_closing_timeout_ms;
    const auto reply = client_->ask_until(random_webhook_id(), std::move(message), [&] {
      return services_.is_closing && time_.steady_ms() > until_ms;
    });
    // The webhook may have been changed or deleted, or claimed by another gateway.
    if (reply && !reply->ok() && reply->code != NOT_FOUND && reply->code != CONFLICT)
      failure_ = reply->text.text();
    if (!reply || !reply->ok())
      return tl::unexpected{reply ? reply->code : UNAVAILABLE};
    Reply out;
    out.ParseFromString(reply->body);
    return out;
  }

  /// A suspended account has no role. NOT_FOUND only if the account does not exist.
  tl::expected<Grant, ErrorCode> current_rights(const std::string& account) {
    AccountGet question;
    question.set_account(account);
    const auto details = ask<AccountDetails>(std::move(question));
    if (!details)
      return tl::unexpected{details.error()};
    Grant stored;
    stored.set_account(account);
    if (details->suspended())
      return stored;
    stored.set_role(details->role());
    *stored.mutable_teams() = details->teams();
    *stored.mutable_sponsors() = details->sponsors();
    const auto completed = std::make_shared<std::promise<tl::expected<Grant, problem>>>();
    auto result = completed->get_future();
    services_.hooks.complete_grant(std::move(stored), [completed](tl::expected<Grant, problem> x) {
      completed->set_value(std::move(x));
    });
    return result.get().map_error([this](const problem& why) {
      failure_ = why.detail.text();
      return UNAVAILABLE;
    });
  }

  /// Claims the webhook and calls it until a call fails. False if the claim was refused.
  bool deliver(const webhook_watch& watch, const Webhook& hook, const event_page& page) {
    report_.set_lease(random_webhook_id());
    WebhookClaim claim;
    claim.set_feed(id_.feed);
    claim.set_name(id_.name);
    claim.set_version(report_.version());
    claim.set_lease(report_.lease());
    claim.set_lease_ms(max_webhook_batch_ms + options_.timeout_ms + webhook_lease_margin_ms);
    const auto began_ms = time_.steady_ms();
    if (!ask<Subscription>(std::move(claim)))
      return false;
    for (const auto& event : page.events) {
      // The first call may use the margin, so that a cluster with slow commands makes progress.
      const auto limit_ms
        = max_webhook_batch_ms + (report_.deliveries().empty() ? webhook_lease_margin_ms : 0);
      if (services_.is_closing || time_.steady_ms() - began_ms > limit_ms
          || watch.has_changed(id_, report_.version() + 1))
        return true;
      const auto outcome = call(hook, event);
      if (!outcome || outcome->error() != WebhookDelivery::NONE)
        return true;
      report_.set_position(event.position);
    }
    report_.set_position(page.position);
    return true;
  }

  std::optional<WebhookDelivery> call(const Webhook& hook, const cloud_event& event) {
    auto out = connection_.post(hook, event);
    if (!out)
      return out;
    actors::add_webhook_delivery(*report_.mutable_deliveries(), *out);
    if (out->error() == WebhookDelivery::NONE) {
      ++services_.deliveries;
      return out;
    }
    ++services_.failures;
    report_.set_retry_after_ms(connection_.retry_after_ms());
    spdlog::info("a call of the webhook {} of {} failed: {}, status {}", id_.name, id_.feed,
                 WebhookDelivery::Error_Name(out->error()), out->status());
    return out;
  }

  /// If the report is lost, the lease expires and the events are sent again.
  int64_t finish(bool has_more) {
    return ask<Subscription>(report_) && has_more ? 0 : webhook_idle_rest_ms;
  }

  webhook_services& services_;
  const webhook_options& options_;
  const actors::clock& time_;
  const std::unique_ptr<actors::client> client_;
  webhook_connection connection_;
  const webhook_id id_;
  WebhookReport report_;
  std::optional<std::string> failure_;
};

} // namespace

int64_t send_webhook_batch(webhook_services& services, const webhook_watch& watch,
                           const webhook_id& id) {
  webhook_batch batch{services, id};
  const auto rest_ms = batch.run(watch);
  const auto subject = retry_subject(id);
  if (const auto& failure = batch.failure(); failure && !services.is_closing)
    services.retries.fail(subject, "running the webhook " + subject, *failure);
  else
    services.retries.clear(subject);
  return rest_ms;
}

std::optional<WebhookDelivery> send_webhook_test(webhook_services& services,
                                                 const std::string& feed,
                                                 const Subscription& subscription) {
  return webhook_batch{services, {feed, subscription.name()}}.test(subscription.webhook());
}

} // namespace touchline::front
