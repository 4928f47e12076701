#include "server/mail/mail_sender.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/security/password.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>
#include <csignal>
#include <utility>

namespace touchline::mail {

namespace {

/// How often it looks for letters, in milliseconds.
constexpr int64_t look_ms = 500;
/// Pauses after a server took nothing: the first, doubled each time, and the longest.
constexpr int64_t first_quiet_ms = 2'000;
constexpr int64_t longest_quiet_ms = 60'000;
/// A lease is longer than a server may take by so much.
constexpr int64_t lease_margin_ms = 10'000;
/// How long one question to the league is tried.
constexpr int64_t question_ms = 5'000;
/// How long the end waits for a letter that is under way.
constexpr std::chrono::seconds last_patience{5};

constexpr std::string_view manager_prefix = "mail-manager/";
constexpr size_t id_bytes = 16;
constexpr int64_t minute_ms = 60'000;

} // namespace

mail_sender::mail_sender(sender_surroundings around, nodes::mail_settings settings)
  : around_{std::move(around)},
    settings_{std::move(settings)},
    changes_{around_.runtime, "mail-manager"},
    delivered_{around_.system.metrics().counter_singleton(
      "touchline", "mail-delivered", "Emails that the mail server accepted.", "1", true)},
    refused_{around_.system.metrics().counter_singleton(
      "touchline", "mail-refused", "Emails that the mail server rejected permanently.", "1", true)},
    put_off_{around_.system.metrics().counter_singleton(
      "touchline", "mail-put-off", "Failed attempts to send an email that will be retried.", "1",
      true)},
    retries_{
      around_.system,
      around_.jobs,
      {.name = "email", .first_delay_ms = first_quiet_ms, .longest_delay_ms = longest_quiet_ms},
      *around_.time},
    thread_{[this] { run(); }} {}

mail_sender::~mail_sender() {
  {
    std::lock_guard guard{mutex_};
    ending_ = true;
    end_by_ = std::chrono::steady_clock::now() + last_patience;
  }
  ending_came_.notify_one();
  thread_.join();
}

/// False when the process ends.
bool mail_sender::pause(int64_t ms) {
  std::unique_lock guard{mutex_};
  return !ending_came_.wait_for(guard, std::chrono::milliseconds{ms}, [this] { return ending_; });
}

/// The process ends and has waited long enough.
bool mail_sender::is_over() {
  std::lock_guard guard{mutex_};
  return ending_ && std::chrono::steady_clock::now() >= end_by_;
}

void mail_sender::run() {
  // A server that has gone is an error, and no signal.
  sigset_t pipe;
  ::sigemptyset(&pipe);
  ::sigaddset(&pipe, SIGPIPE);
  ::pthread_sigmask(SIG_BLOCK, &pipe, nullptr);
  actors::client_options options;
  options.deadline_ms = question_ms;
  actors::client client{around_.system, around_.runtime.routes(), *around_.time, options};
  while (pause(look_ms)) {
    if (!key_)
      key_ = around_.key();
    if (key_)
      look(client);
  }
}

// -- what waits -----------------------------------------------------------------------------------

bool mail_sender::is_here(const std::string& address) const {
  const auto& routes = around_.runtime.routes();
  return static_cast<bool>(routes.here(routes.index_of(address)));
}

void mail_sender::look(actors::client& client) {
  // Decided once, so that the first queue cannot take every attempt from the others.
  const bool may_send = retries_.may_try();
  std::erase_if(seen_, [this](const auto& x) { return !is_here(x.first); });
  for (const auto& address : changes_.take())
    seen_[address].is_stale = true;
  for (auto& [address, queue] : seen_)
    if (is_here(address) && retries_.may_try(address) && has_due(address, queue, client)
        && may_send)
      send_due(address.substr(manager_prefix.size()), client);
  std::erase_if(seen_, [](const auto& x) {
    const auto& queue = x.second;
    return !queue.is_stale && queue.next_ms == 0 && queue.waiting == 0 && queue.failed == 0
           && !queue.paused;
  });
  retries_.clear_if([this](const std::string& subject) {
    const auto has_mail = [](const auto& x) { return x.second.is_stale || x.second.waiting > 0; };
    return subject.empty() ? std::ranges::none_of(seen_, has_mail) : !seen_.contains(subject);
  });
  show_waiting();
}

/// Asks only a queue that has changed, or whose answer was for a time that the clock has taken
/// back.
bool mail_sender::has_due(const std::string& address, manager_view& seen, actors::client& client) {
  if (seen.is_stale || is_future_dated(seen.asked_ms, now_ms())) {
    const auto asked_ms = now_ms();
    MailGet get;
    get.set_pyramid(address.substr(manager_prefix.size()));
    const auto reply = client.ask("mail/look", get);
    Mail mail;
    if (reply.code != NOT_FOUND && (!reply.ok() || !mail.ParseFromString(reply.body))) {
      retries_.fail(address, "reading the email queue of " + get.pyramid(), reply.text.text());
      return false;
    }
    retries_.clear(address);
    if (mail.has_pause() && !seen.paused)
      spdlog::warn("the email queue of {} is paused and its emails are kept: {}", get.pyramid(),
                   mail.pause().reason());
    else if (!mail.has_pause() && seen.paused)
      spdlog::info("the email queue of {} is no longer paused", get.pyramid());
    seen = {false,
            mail.next_ms(),
            mail.waiting(),
            static_cast<uint32_t>(mail.failed_size()),
            mail.has_pause(),
            asked_ms};
  }
  return seen.next_ms != 0 && seen.next_ms <= now_ms();
}

void mail_sender::show_waiting() {
  uint64_t waiting = 0;
  uint64_t failed = 0;
  uint64_t paused = 0;
  for (auto& [address, x] : seen_) {
    waiting += x.waiting;
    failed += x.failed;
    paused += x.paused ? 1 : 0;
  }
  nodes::show_gauge(around_.system, "mail-waiting", "Emails waiting to be sent by this node.",
                    waiting);
  nodes::show_gauge(around_.system, "mail-failed",
                    "Emails that could not be sent. An administrator can resend them.", failed);
  nodes::show_gauge(around_.system, "mail-paused",
                    "Email queues that are paused because the mail server accepts nothing.",
                    paused);
}

// -- sending --------------------------------------------------------------------------------------

void mail_sender::send_due(const std::string& pyramid, actors::client& client) {
  smtp_connection to{settings_, [this] { return is_over(); }};
  league_news news{client};
  letter_writer writer{news, *key_, settings_};
  MailTake take;
  take.set_pyramid(pyramid);
  take.set_lease_ms(settings_.timeout_ms + lease_margin_ms);
  do {
    const auto reply = client.ask(nodes::random_hex(id_bytes), take);
    // NOT_FOUND means that no email is due.
    if (const auto address = std::string{manager_prefix} + pyramid;
        reply.ok() || reply.code == NOT_FOUND)
      retries_.clear(address);
    else
      retries_.fail(address, "taking an email of " + pyramid, reply.text.text());
    MailLetter what;
    if (!reply.ok() || !what.ParseFromString(reply.body))
      return;
    if (!report(send_one(pyramid, what, writer, to), client))
      return;
  } while (retries_.may_try() && pause(minute_ms / settings_.letters_per_minute));
}

MailReport mail_sender::send_one(const std::string& pyramid, const MailLetter& what,
                                 letter_writer& writer, smtp_connection& to) {
  MailReport out;
  out.set_pyramid(pyramid);
  out.set_letter(what.letter());
  out.set_attempts(what.attempts());
  out.set_outcome(NOT_NEEDED);
  if (what.account().empty()) {
    auto missing = writer.missing_results(pyramid, what);
    if (missing) {
      for (auto& x : *missing)
        *out.add_missing() = std::move(x);
    } else {
      out.set_outcome(PUT_OFF);
      out.set_reason(missing.error());
    }
    return out;
  }
  const auto text = writer.write(pyramid, what, now_ms());
  if (text && !*text)
    return out;
  const auto outcome = text ? to.send(**text) : handover{PUT_OFF, text.error()};
  note(what, outcome);
  out.set_outcome(outcome.outcome);
  out.set_reason(outcome.reason);
  out.set_server_fault(outcome.fault == smtp_fault::server);
  out.set_unclear_rejection(outcome.fault == smtp_fault::unclear);
  return out;
}

/// Tells people, the metrics, and itself when to try again.
void mail_sender::note(const MailLetter& what, const handover& outcome) {
  if (outcome.outcome == DELIVERED) {
    delivered_->inc();
    if (retries_.clear())
      spdlog::info("the mail server {} is accepting email again", settings_.server);
    return;
  }
  if (outcome.outcome == BOUNCED) {
    refused_->inc();
    spdlog::warn("email {} to account {} was rejected: {}", what.letter(), excerpt(what.account()),
                 outcome.reason);
    return;
  }
  put_off_->inc();
  if (outcome.fault == smtp_fault::email || outcome.fault == smtp_fault::unclear) {
    spdlog::log(outcome.fault == smtp_fault::unclear ? spdlog::level::warn : spdlog::level::info,
                "email {} to account {} will be retried: {}", what.letter(),
                excerpt(what.account()), outcome.reason);
    return;
  }
  retries_.fail({}, "sending email", outcome.reason);
}

/// Under one id until it is recorded: nobody else may send the letter again. False when the process
/// ends before.
bool mail_sender::report(MailReport what, actors::client& client) {
  const auto id = "mail/" + std::to_string(what.letter()) + '/' + nodes::random_hex(id_bytes);
  for (;;) {
    const auto reply = client.ask(id, what);
    if (reply.ok())
      return true;
    // Until an upgrade is finished the queue cannot be paused, and the email is simply retried.
    if (reply.code == UNSUPPORTED) {
      what.clear_server_fault();
      what.clear_unclear_rejection();
    }
    if (is_over()) {
      spdlog::warn("could not record the outcome of email {} of {}, so it may be sent twice: {}",
                   what.letter(), what.pyramid(), reply.text);
      return false;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds{look_ms});
  }
}

} // namespace touchline::mail
