#include "server/program/league_effects.hpp"

#include "messages/league/administration/league_effects.hpp"
#include "server/deletion/deletion_effect.hpp"
#include "server/entries/entry_email.hpp"
#include "server/league_data/league_move_rules.hpp"
#include "server/mail/mail_effect.hpp"
#include "server/push/push_effect.hpp"
#include "server/retention/retention_effect.hpp"
#include "server/shared/settings/league_settings.hpp"
#include "server/sign_up/expiry_effect.hpp"
#include "server/sign_up/sender_domains.hpp"
#include "touchline/effect.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>
#include <spdlog/spdlog.h>

#include <type_traits>

namespace touchline::server {

namespace {

constexpr const char* no_mail_server
  = "This node has no mail server. Add a section mail to its configuration.";

class league_effects final : public nodes::node_services {
public:
  league_effects(const nodes::configuration& config, nodes::task_host host)
    : node_{std::move(host)},
      mail_settings_{league_settings_of(config).mail},
      hosting_{league_settings_of(config).hosting},
      push_settings_{league_settings_of(config).push},
      deleted_{counter("leagues-deleted", "Leagues that were deleted after their grace period.")},
      erased_{
        counter("retention-erasures", "People who were erased after their retention period.")} {
    if (mail_settings_)
      mail_metrics_.emplace(node_.system.metrics());
  }

  tl::expected<void, refusal> run(const MailSend& request, const std::stop_token& stop) const {
    if (!mail_settings_ || !mail_metrics_)
      return try_again(no_mail_server);
    const auto settings = mail_settings_for(host_, *mail_settings_, request.pyramid());
    if (!settings)
      return try_again(settings.error().text);
    return mail::send_due_emails(host_, *settings, hosting_.quotas, *mail_metrics_,
                                 request.pyramid(), stop);
  }

  tl::expected<void, refusal> run(const SignUpMail& request, const std::stop_token& stop) const {
    if (!mail_settings_ || !mail_metrics_)
      return try_again(no_mail_server);
    return mail::sign_up_emails{{host_, *mail_settings_, *mail_metrics_, stop}}.send_link(request);
  }

  tl::expected<void, refusal> run(const EntryMail& request, const std::stop_token& stop) const {
    if (!mail_settings_ || !mail_metrics_)
      return try_again(no_mail_server);
    const auto settings = mail_settings_for(host_, *mail_settings_, request.details().pyramid());
    if (!settings)
      return try_again(settings.error().text);
    return mail::send_entry_email({host_, *settings, *mail_metrics_, stop}, request);
  }

  tl::expected<void, refusal> run(const ExpiryRun& request, const std::stop_token& stop) const {
    if (!mail_settings_ || !mail_metrics_)
      return try_again(no_mail_server);
    return run_expiry(request, {{host_, *mail_settings_, *mail_metrics_, stop}},
                      hosting_.delete_unused_ms);
  }

  tl::expected<void, refusal> run(const DeletionRun& request, const std::stop_token& stop) const {
    return run_deletion(host_, request.pyramid(), [stop] { return stop.stop_requested(); })
      .map([&](bool is_deleted) {
        if (!is_deleted)
          return;
        deleted_->inc();
        spdlog::info("the deletion of the league {} is complete", request.pyramid());
      });
  }

  tl::expected<void, refusal> run(const RetentionRun& request, const std::stop_token& stop) const {
    return run_retention(host_, request.pyramid(), [stop] { return stop.stop_requested(); })
      .map([&](size_t count) {
        if (count == 0)
          return;
        erased_->inc(static_cast<int64_t>(count));
        spdlog::info("erased {} people of {} after their retention period", count,
                     request.pyramid());
      });
  }

  result_of_call<PushSend> run(const PushSend& request, const std::stop_token& stop) const {
    return push::send_alerts(host_, push_settings_, push_metrics_, push_memory_, request, stop);
  }

  std::optional<nodes::job_options> job_of(uint32_t number) const override {
    if (number == number_of<MailSend>)
      return nodes::job_options{.name = "email"};
    if (number == number_of<PushSend>)
      return nodes::job_options{.name = "push"};
    if (number == number_of<SignUpMail>)
      return nodes::job_options{.name = "sign-up"};
    if (number == number_of<EntryMail>)
      return nodes::job_options{.name = "entries"};
    if (number == number_of<ExpiryRun>)
      return nodes::job_options{.name = "expiry"};
    if (number == number_of<DeletionRun>)
      return nodes::job_options{
        .name = "deletion",
        .failures = counter("league-deletion-failures",
                            "Failed attempts to delete a league, which will be retried.")};
    return nodes::job_options{
      .name = "retention",
      .failures = counter(
        "retention-failures",
        "Failed retention checks and releases of deleted accounts, which will be retried.")};
  }

  std::string work_of(uint32_t number, const std::string& caller) const override {
    if (number == number_of<MailSend>)
      return "sending email";
    if (number == number_of<PushSend>)
      return "sending match alerts";
    if (number == number_of<SignUpMail>)
      return "sending a sign-up link";
    if (number == number_of<EntryMail>)
      return "emailing an applicant";
    if (number == number_of<ExpiryRun>)
      return "the check for unused leagues";
    return (number == number_of<DeletionRun> ? "the deletion of " : "the retention check of ")
           + caller.substr(caller.find('/') + 1);
  }

  bool offers(uint32_t number) const override {
    if (number == number_of<ExpiryRun>)
      return mail_settings_ && hosting_.warn_unused_ms > 0;
    return number != number_of<MailSend> || mail_settings_.has_value();
  }

  void note_standing(const std::string& caller, const google::protobuf::Message* body) override {
    if (mail_metrics_)
      mail_metrics_->note_queue(caller, dynamic_cast<const MailSend*>(body));
  }

private:
  caf::telemetry::int_counter* counter(caf::string_view name, caf::string_view help) const {
    return node_.system.metrics().counter_singleton("touchline", name, help, "1", true);
  }

  const nodes::task_host node_;
  const effect_host host_{node_};
  const std::optional<mail_settings> mail_settings_;
  const hosting_settings hosting_;
  const push_settings push_settings_;
  const push::push_metrics push_metrics_{node_.system.metrics()};
  mutable push::push_memory push_memory_;
  std::optional<mail::mail_metrics> mail_metrics_;
  caf::telemetry::int_counter* const deleted_;
  caf::telemetry::int_counter* const erased_;
};

/// Most run one at a time: email has one rate limit per node, and others read a whole league.
template <class Message>
void add_league_effect(application& app, effect_options options, uint32_t concurrency = 1) {
  options.concurrency = concurrency;
  // For the others, a restore marks queued emails as failed, discards alerts and restarts grace
  // periods.
  options.is_safe_to_repeat = !is_single_email(number_of<Message>);
  const auto run
    = [](const Message& request, const effect_attempt& attempt) -> result_of_call<Message> {
    const auto* node
      = dynamic_cast<league_effects*>(static_cast<nodes::node_services*>(attempt.services.get()));
    if (!node)
      return try_again("The league's effects run only on a server.");
    auto result = node->run(request, attempt.stop);
    if constexpr (std::is_void_v<typename decltype(result)::value_type>)
      return result.map([] { return reply_of<Message>{}; });
    else
      return result;
  };
  app.effect<Message>(run, options);
}

} // namespace

std::shared_ptr<nodes::node_services> start_league_effects(const nodes::configuration& config,
                                                           const nodes::task_host& host) {
  return std::make_shared<league_effects>(config, host);
}

void add_effects(application& app) {
  using namespace std::chrono_literals;
  // Longer than a turn with the longest SMTP timeout and the lowest rate limit.
  add_league_effect<MailSend>(app, {.timeout = 10min, .first_delay = 2s, .longest_delay = 1min});
  add_league_effect<SignUpMail>(app, {.timeout = 6min, .first_delay = 2s, .longest_delay = 5min});
  add_league_effect<EntryMail>(app, {.timeout = 6min, .first_delay = 2s, .longest_delay = 5min});
  add_league_effect<PushSend>(app, {.timeout = 5min, .longest_delay = 1min},
                              push::max_push_senders);
  add_league_effect<ExpiryRun>(app, {.timeout = 10min, .longest_delay = 1h});
  add_league_effect<DeletionRun>(app, {.timeout = 1h, .longest_delay = 5s});
  add_league_effect<RetentionRun>(app, {.timeout = 1h, .longest_delay = 1h});
}

} // namespace touchline::server
