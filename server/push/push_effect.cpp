#include "server/push/push_effect.hpp"

#include "actors/runtime/runtime.hpp"
#include "nodes/access/query_client.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "nodes/front/webhooks/webhook_connection.hpp"
#include "nodes/security/web_push.hpp"
#include "server/push/push_target.hpp"
#include "touchline/effect.hpp"
#include "touchline/retry_policy.hpp"
#include "touchline/signing.hpp"
#include "touchline/time.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <atomic>
#include <map>
#include <vector>

namespace touchline::push {

namespace {

enum class verdict : uint8_t { sent, expired, invalid, rejected, failed, busy, unreachable };

/// The status is 0 if there was no response.
verdict verdict_of(uint32_t status) {
  if (status == 404 || status == 410)
    return verdict::expired;
  if (status == 400 || status == 401 || status == 403)
    return verdict::invalid;
  if (status < 200)
    return verdict::unreachable;
  // Microsoft's service throttles with 406.
  if (status == 406 || status == 429 || status == 503)
    return verdict::busy;
  if (status >= 500 || status == 408)
    return verdict::failed;
  return status < 300 ? verdict::sent : verdict::rejected;
}

/// An origin as RFC 6454 writes it, without the default port.
std::string audience_of(const front::webhook_url& url) {
  const auto origin = url.origin();
  const std::string_view port = url.is_https ? ":443" : ":80";
  return origin.substr(0, origin.size() - (origin.ends_with(port) ? port.size() : 0));
}

/// How a push service has replied in one batch.
struct service_replies {
  int busy_in_a_row = 0;
  bool is_skipped = false;
  bool has_accepted = false;
  /// The devices whose alerts it called invalid or unauthorised.
  std::vector<std::string> invalid;
};

class batch_sender {
public:
  batch_sender(const signing_key& key, const server::push_settings& settings,
               const push_metrics& metrics, push_memory& memory, const actors::clock& time,
               const std::atomic<bool>& is_stopping)
    : key_{key},
      settings_{settings},
      metrics_{metrics},
      pauses_{memory.pauses},
      tokens_{memory.tokens},
      time_{time},
      connection_{options_, time, is_stopping} {}

  PushOutcome run(const PushSend& request, const PushAlerts& batch) {
    *outcome_.mutable_ended() = batch.ended();
    for (const auto& recipient : batch.recipients())
      deliver(recipient, request.pyramid() + ' ' + std::to_string(request.mailing()));
    // If a service accepts nothing, the fault may be this server's, such as a wrong clock.
    for (const auto& [origin, service] : services_)
      if (service.has_accepted)
        for (const auto& device : service.invalid)
          outcome_.add_ended()->set_device(device);
    // These go last, so that one device that always fails does not hold up the others.
    outcome_.mutable_deferred()->Add(failed_.begin(), failed_.end());
    for (const auto& [service, status] : problems_)
      spdlog::warn("the push service {} did not accept an alert: {}", service,
                   status == 0 ? "no response" : "status " + std::to_string(status));
    constexpr retry_policy retries{first_push_retry_ms, max_push_retry_ms};
    outcome_.set_retry_ms(time_.now_ms() + retries.delay_ms(uint64_t{request.retries()} + 1));
    metrics_.deferred->inc(outcome_.deferred_size());
    metrics_.expired->inc(outcome_.ended_size());
    return outcome_;
  }

private:
  void deliver(const PushAlerts::Recipient& recipient, const std::string& mailing) {
    const auto& device = recipient.device();
    const auto to = unseal_target(key_, recipient.sealed_target());
    if (!to)
      return outcome_.add_ended()->set_device(device);
    const auto url = settings_.allowed_url(to->endpoint);
    if (!url)
      return metrics_.rejected->inc();
    auto& service = services_[url->origin()];
    // Only for this mailing, so that a few throttled devices cannot silence other teams or leagues.
    const auto service_key = mailing + ' ' + url->origin();
    if (const auto now_ms = time_.steady_ms(); service.is_skipped || now_ms > until_ms_
                                               || pauses_.holds(device, now_ms)
                                               || pauses_.holds(service_key, now_ms))
      return outcome_.add_deferred(device);
    for (const auto& alert : recipient.alerts()) {
      const auto result = post(*to, *url, alert);
      service.busy_in_a_row = result == verdict::busy ? service.busy_in_a_row + 1 : 0;
      service.has_accepted = service.has_accepted || result == verdict::sent;
      service.is_skipped
        = result == verdict::unreachable || service.busy_in_a_row >= max_busy_push_replies;
      if (service.is_skipped)
        pause_as_asked(service_key);
      if (result == verdict::expired)
        return outcome_.add_ended()->set_device(device);
      if (result == verdict::busy || result == verdict::unreachable || result == verdict::failed) {
        pause_as_asked(device);
        return failed_.push_back(device);
      }
      (result == verdict::sent ? metrics_.sent : metrics_.rejected)->inc();
      if (result == verdict::invalid)
        return service.invalid.push_back(device);
    }
  }

  void pause_as_asked(const std::string& key) {
    if (const auto delay_ms = connection_.retry_after_ms(); delay_ms > 0)
      pauses_.add(key, time_.steady_ms() + delay_ms);
  }

  verdict post(const target& to, const front::webhook_url& url, const PushAlerts::Alert& alert) {
    const auto body = nodes::encrypt_push(alert.payload(), from_base64(to.public_key).value_or(""),
                                          from_base64(to.secret).value_or(""));
    const auto authorization = tokens_.authorization(
      key_, audience_of(url), settings_.contact.empty() ? to.site : settings_.contact,
      time_.now_ms());
    if (!body || !authorization)
      return verdict::rejected;
    // There is no Topic, because Google keeps only four collapsible messages for an offline device.
    const auto response = connection_.send(
      url,
      {"Authorization: " + *authorization, "Content-Encoding: aes128gcm",
       "Content-Type: application/octet-stream", "TTL: " + std::to_string(push_ttl_seconds),
       "Urgency: high", "User-Agent: Touchline"},
      *body);
    const auto status = response ? response->status() : 0;
    const auto result = verdict_of(status);
    if (response && result != verdict::sent && result != verdict::expired)
      problems_[url.origin()] = status;
    return result;
  }

  const signing_key& key_;
  const server::push_settings& settings_;
  const push_metrics& metrics_;
  push_pauses& pauses_;
  push_tokens& tokens_;
  const actors::clock& time_;
  const int64_t until_ms_ = time_.steady_ms() + max_push_batch_ms;
  const front::webhook_options options_{};
  front::webhook_connection connection_;
  /// By origin.
  std::map<std::string, service_replies> services_;
  /// Each service's last bad status.
  std::map<std::string, uint32_t> problems_;
  std::vector<std::string> failed_;
  PushOutcome outcome_;
};

tl::expected<PushAlerts, refusal> ask_for_alerts(const server::effect_host& host,
                                                 const PushSend& request,
                                                 const std::stop_token& stop) {
  const auto access = host.node().connect([stop] { return stop.stop_requested(); });
  if (!access)
    return try_again(access.error().text);
  PushCompose question;
  question.set_pyramid(request.pyramid());
  question.set_mailing(request.mailing());
  const auto reply
    = nodes::ask_gateway(**access, *catalogue_data::find(number_of<PushCompose>), question, false);
  PushAlerts alerts;
  if (!reply.ok() || !alerts.ParseFromString(reply.body))
    return try_again(reply.text);
  return alerts;
}

caf::telemetry::int_counter* outcome_counter(caf::telemetry::metric_registry& registry,
                                             caf::string_view outcome) {
  return registry
    .counter_family("touchline", "push-alerts", {"outcome"}, "Match alerts, by outcome.", "1", true)
    ->get_or_add({{"outcome", outcome}});
}

} // namespace

void push_pauses::add(const std::string& key, int64_t until_ms) {
  const std::scoped_lock lock{mutex_};
  ends_.put(key, until_ms);
}

bool push_pauses::holds(const std::string& key, int64_t now_ms) {
  const std::scoped_lock lock{mutex_};
  const auto* until_ms = ends_.find(key);
  return until_ms != nullptr && now_ms < *until_ms;
}

std::optional<std::string> push_tokens::authorization(const signing_key& key,
                                                      const std::string& audience,
                                                      const std::string& contact, int64_t now_ms) {
  // Half of the longest time that RFC 8292 allows, which leaves room for a wrong clock.
  constexpr int64_t token_seconds = 43'200;
  // The name depends on the key, so a token never outlives it.
  const auto name = opaque_id(key, audience + ' ' + contact);
  const std::scoped_lock lock{mutex_};
  if (const auto* known = tokens_.find(name);
      known
      && !is_due_or_misdated(known->signed_ms + push_token_reuse_ms, now_ms, push_token_reuse_ms))
    return known->header;
  nlohmann::json claims{{"aud", audience}, {"exp", now_ms / 1'000 + token_seconds}};
  if (!contact.empty())
    claims["sub"] = contact;
  auto header = nodes::vapid_authorization(key, claims.dump());
  if (header)
    tokens_.put(name, {now_ms, *header});
  return header;
}

push_metrics::push_metrics(caf::telemetry::metric_registry& registry)
  : sent{outcome_counter(registry, "sent")},
    deferred{outcome_counter(registry, "deferred")},
    expired{outcome_counter(registry, "expired")},
    rejected{outcome_counter(registry, "rejected")},
    dropped{outcome_counter(registry, "dropped")} {}

tl::expected<PushOutcome, refusal> send_alerts(const server::effect_host& host,
                                               const server::push_settings& settings,
                                               const push_metrics& metrics, push_memory& memory,
                                               const PushSend& request,
                                               const std::stop_token& stop) {
  if (!settings.enabled)
    return PushOutcome{};
  const auto key = host.key();
  if (!key)
    return tl::unexpected{key.error()};
  const auto batch = ask_for_alerts(host, request, stop);
  if (!batch)
    return tl::unexpected{batch.error()};
  metrics.dropped->inc(request.dropped());
  const auto& time = host.node().runtime.time();
  if (time.now_ms() > request.expires_ms()) {
    metrics.dropped->inc(batch->recipients_size());
    return PushOutcome{};
  }
  std::atomic<bool> is_stopping = false;
  const std::stop_callback on_stop{stop, [&is_stopping] { is_stopping = true; }};
  return batch_sender{*key, settings, metrics, memory, time, is_stopping}.run(request, *batch);
}

} // namespace touchline::push
