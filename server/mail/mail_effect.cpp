#include "server/mail/mail_effect.hpp"

#include "actors/league/league_hosting/hosting_terms.hpp"
#include "actors/league/league_hosting/league_hosting.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "server/mail/letter_writer.hpp"
#include "server/shared/email/smtp_connection.hpp"
#include "touchline/effect.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/signing.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace touchline::mail {

namespace {

/// A lease is this much longer than the mail server's timeout.
constexpr int64_t lease_margin_ms = 10'000;
/// How long an attempt that is told to stop may spend on the email in progress.
constexpr int64_t mail_stop_grace_ms = 5'000;
constexpr std::chrono::milliseconds report_retry_delay{500};
constexpr size_t id_bytes = 16;
constexpr int64_t minute_ms = 60'000;

/// Which of a league's emails may be sent now.
enum class mail_allowance : uint8_t {
  all,
  /// Only password resets and security notices.
  suspended,
  none
};

class mail_turn {
public:
  mail_turn(const server::effect_host& host, const server::mail_settings& settings,
            const mail_metrics& metrics, const signing_key& key, const std::string& pyramid,
            std::stop_token stop)
    : host_{host},
      pyramid_{pyramid},
      routes_{host.node().runtime.routes()},
      settings_{settings},
      metrics_{metrics},
      time_{host.node().runtime.time()},
      stop_{std::move(stop)},
      client_{host.client()},
      news_{*client_},
      writer_{news_, key, settings, [this](const MailLetter& x) { return read_change(x); }},
      server_{settings, [this] { return is_leader() && is_over(); }} {}

  tl::expected<void, refusal> run(const LeagueQuotas& configured) {
    MailTake take;
    take.set_pyramid(pyramid_);
    take.set_lease_ms(settings_.timeout_ms + lease_margin_ms);
    const auto end_ms = time_.steady_ms() + mail_turn_ms;
    while (!stop_.stop_requested() && time_.steady_ms() < end_ms) {
      const auto allowed = may_send(configured);
      if (!allowed)
        return try_again("Cannot read the league's quota: " + allowed.error().text.text());
      if (*allowed == mail_allowance::none)
        return hold(configured, *allowed, false);
      take.set_is_suspended(*allowed == mail_allowance::suspended);
      const auto email = client_->ask(take);
      const auto code = email ? OK : email.error().code;
      // Until an upgrade is finished, a suspension holds every email.
      if (take.is_suspended() && (code == NOT_FOUND || code == UNSUPPORTED))
        return hold(configured, *allowed, code == NOT_FOUND);
      // No email is due.
      if (code == NOT_FOUND)
        break;
      if (!email)
        return try_again("The queue did not hand out an email: " + email.error().text.text());
      report(send_one(*email));
      if (server_problem_)
        return try_again(*server_problem_);
      keep_rate_limit();
    }
    return {};
  }

private:
  /// The daily quota also applies during a suspension, so that it limits every email.
  tl::expected<mail_allowance, refusal> may_send(const LeagueQuotas& configured) {
    // The queue of the accounts that belong to no league has no valid key.
    if (check_key("", pyramid_))
      return mail_allowance::all;
    const auto terms = actors::read_hosting_terms(
      pyramid_, [this](auto question) { return client_->ask(std::move(question)); });
    if (!terms)
      return tl::unexpected{terms.error()};
    const auto limit = actors::effective_quotas(*terms, configured).emails_per_day();
    const auto allowed = terms->has_suspension() ? mail_allowance::suspended : mail_allowance::all;
    if (limit == 0)
      return allowed;
    MailCount question;
    question.set_pyramid(pyramid_);
    const auto sent = client_->ask(std::move(question));
    // A queue cannot be held until an upgrade is finished.
    if (!sent && sent.error().code == UNSUPPORTED)
      return allowed;
    return sent.map([limit, allowed](const SentEmails& x) {
      return x.today() < limit ? allowed : mail_allowance::none;
    });
  }

  tl::expected<void, refusal> hold(const LeagueQuotas& configured, mail_allowance allowed,
                                   bool spares_some) {
    MailHold command;
    command.set_is_suspended(spares_some);
    command.set_pyramid(pyramid_);
    if (const auto reply = client_->ask(command); !reply)
      return try_again("Cannot hold the league's emails: " + reply.error().text.text());
    // The operator's release may have come just before the hold.
    command.set_release(true);
    if (may_send(configured).value_or(allowed) != allowed)
      client_->ask(command);
    return {};
  }

  /// Few emails need the store, so it is opened for the first of them.
  tl::expected<security_change, std::string> read_change(const MailLetter& notice) {
    if (!cluster_) {
      auto opened = host_.node().connect([stop = stop_] { return stop.stop_requested(); });
      if (!opened)
        return tl::unexpected{opened.error().text.text()};
      cluster_ = std::move(*opened);
    }
    // If this times out and the record is still missing, the email is retried.
    cluster_->wait_until_readable(
      std::chrono::milliseconds{server::effect_message_timeout}.count());
    return read_security_change(cluster_->store(), notice.account(), notice.account_record());
  }

  /// A change of leader stops the attempt, but its lease still holds, so the email is completed.
  bool is_leader() const {
    return static_cast<bool>(routes_.here(routes_.index_of("mail-manager/" + pyramid_)));
  }

  /// An email that is abandoned may be sent twice, so a request to stop is obeyed after a delay.
  bool is_over() {
    if (!stop_.stop_requested())
      return false;
    give_up_ms_ = std::min(give_up_ms_, time_.steady_ms() + mail_stop_grace_ms);
    return time_.steady_ms() >= give_up_ms_;
  }

  void keep_rate_limit() const {
    const std::chrono::milliseconds interval{minute_ms / settings_.letters_per_minute};
    std::mutex mutex;
    std::unique_lock lock{mutex};
    std::condition_variable_any{}.wait_for(lock, stop_, interval, [] { return false; });
  }

  MailReport send_one(const MailLetter& email) {
    MailReport out;
    out.set_pyramid(pyramid_);
    out.set_letter(email.letter());
    out.set_attempts(email.attempts());
    out.set_outcome(NOT_NEEDED);
    if (email.account().empty()) {
      if (const auto missing = writer_.missing_results(pyramid_, email)) {
        out.mutable_missing()->Add(missing->begin(), missing->end());
      } else {
        out.set_outcome(PUT_OFF);
        out.set_reason(missing.error());
      }
      return out;
    }
    const auto text = writer_.write(pyramid_, email, time_.now_ms());
    if (text && !*text)
      return out;
    const auto outcome = text ? server_.send(**text) : handover{PUT_OFF, text.error()};
    note(email, outcome);
    out.set_outcome(outcome.outcome);
    out.set_reason(outcome.reason);
    out.set_server_fault(outcome.fault == smtp_fault::server);
    out.set_unclear_rejection(outcome.fault == smtp_fault::unclear);
    return out;
  }

  void note(const MailLetter& email, const handover& outcome) {
    if (outcome.outcome == DELIVERED) {
      metrics_.delivered->inc();
      return;
    }
    if (outcome.outcome == BOUNCED) {
      metrics_.refused->inc();
      spdlog::warn("email {} to account {} was rejected: {}", email.letter(),
                   excerpt(email.account()), outcome.reason);
      return;
    }
    metrics_.put_off->inc();
    if (outcome.fault == smtp_fault::email || outcome.fault == smtp_fault::unclear)
      spdlog::log(outcome.fault == smtp_fault::unclear ? spdlog::level::warn : spdlog::level::info,
                  "email {} to account {} will be retried: {}", email.letter(),
                  excerpt(email.account()), outcome.reason);
    else
      server_problem_ = outcome.reason;
  }

  /// Repeats the report itself, because another attempt would send the email again.
  void report(MailReport outcome) {
    const auto id = "mail/" + std::to_string(outcome.letter()) + '/' + random_hex(id_bytes);
    for (auto reply = client_->ask(outcome, id); !reply; reply = client_->ask(outcome, id)) {
      // Until an upgrade is finished the queue cannot be paused, and the email is simply retried.
      if (reply.error().code == UNSUPPORTED) {
        outcome.clear_server_fault();
        outcome.clear_unclear_rejection();
      }
      if (is_over()) {
        spdlog::warn("could not record the outcome of email {} of {}, so it may be sent twice: {}",
                     outcome.letter(), outcome.pyramid(), reply.error().text);
        return;
      }
      std::this_thread::sleep_for(report_retry_delay);
    }
  }

  const server::effect_host& host_;
  const std::string& pyramid_;
  const actors::router& routes_;
  const server::mail_settings& settings_;
  const mail_metrics& metrics_;
  const actors::clock& time_;
  const std::stop_token stop_;
  int64_t give_up_ms_ = INT64_MAX;
  std::optional<std::string> server_problem_;
  std::shared_ptr<nodes::league_access> cluster_;
  const std::unique_ptr<entity_client> client_;
  league_news news_;
  letter_writer writer_;
  smtp_connection server_;
};

} // namespace

tl::expected<void, refusal> send_due_emails(const server::effect_host& host,
                                            const server::mail_settings& settings,
                                            const LeagueQuotas& quotas, const mail_metrics& metrics,
                                            const std::string& pyramid,
                                            const std::stop_token& stop) {
  const auto key = host.key();
  if (!key)
    return tl::unexpected{key.error()};
  return mail_turn{host, settings, metrics, *key, pyramid, stop}.run(quotas);
}

} // namespace touchline::mail
