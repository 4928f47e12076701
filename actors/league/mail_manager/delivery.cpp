// Hands queued emails to a sender, and retries, fails or pauses according to its reports.
#include "actors/league/mail_manager/alerts.hpp"
#include "actors/league/mail_manager/mail_manager.hpp"
#include "actors/league/mail_manager/match_emails.hpp"
#include "messages/league/administration/league_effects.hpp"
#include "messages/runtime/text.hpp"
#include "touchline/retry_policy.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace touchline::actors {

namespace {

using event = MailManagerEvent;

const WaitingLetter* find_waiting(const MailManagerState& now, uint64_t number) {
  auto at = std::ranges::find(now.waiting(), number,
                              [](const WaitingLetter& x) { return x.letter().letter(); });
  return at == now.waiting().end() ? nullptr : &*at;
}

event failed(uint64_t letter, const std::string& reason) {
  event fact;
  fact.mutable_failed()->set_letter(letter);
  fact.mutable_failed()->set_reason(reason.empty()
                                      ? "The email expired before it could be sent. Either email "
                                        "is not set up on the server, or sending did not work."
                                      : reason);
  return fact;
}

constexpr retry_policy mail_retries{first_mail_pause_ms, longest_mail_pause_ms};

bool is_out_of_patience(const MailManagerState& now, const WaitingLetter& x, int64_t time_ms) {
  return !now.has_pause() && time_ms - x.since_ms() > mail_patience_ms;
}

/// A stored time, or `time_ms` if only a wrong clock can have set it so far ahead.
int64_t unless_misdated(int64_t due_ms, int64_t time_ms, int64_t longest_delay_ms) {
  return is_due_or_misdated(due_ms, time_ms, longest_delay_ms) ? std::min(due_ms, time_ms) : due_ms;
}

/// The longest time for which an email can have been told to wait.
int64_t letter_delay_ms(const MailLetter& letter) {
  return letter.reason().empty()
           ? std::clamp<int64_t>(letter.due_ms() - letter.made_ms(), 0, gathering_ms)
           : mail_retries.delay_ms(letter.attempts());
}

/// When an email can be taken, as seen at `time_ms`.
int64_t free_ms(const WaitingLetter& x, int64_t time_ms) {
  return std::max(unless_misdated(x.letter().due_ms(), time_ms, letter_delay_ms(x.letter())),
                  unless_misdated(x.taken_until_ms(), time_ms, max_lease_ms));
}

/// People must be able to protect and recover their accounts, and so reach their data, while their
/// league is suspended.
bool may_leave(const MailLetter& letter, bool is_suspended) {
  return !is_suspended || letter.kind() == LOST_PASSWORDS;
}

// -- pauses (docs/adr/0056-pausing-the-mail-queue.md) ---------------------------------------------

/// The interval doubles while the pause lasts. An email that was never tried does not wait that
/// long, because the server may object only to the others.
int64_t probe_interval_ms(const MailPause& pause, const MailLetter& letter) {
  return letter.reason().empty() ? first_mail_pause_ms
                                 : std::clamp(pause.tried_ms() - pause.since_ms(),
                                              first_mail_pause_ms, longest_probe_interval_ms);
}

/// When a paused queue may try this email.
int64_t probe_ms(const MailPause& pause, const WaitingLetter& x, int64_t time_ms) {
  const auto interval_ms = probe_interval_ms(pause, x.letter());
  return std::max(free_ms(x, time_ms),
                  unless_misdated(pause.tried_ms() + interval_ms, time_ms, interval_ms));
}

/// The email that a paused queue tries next. Accounts take turns, so that one bad address cannot
/// keep the queue paused, and each account's emails stay in order.
const WaitingLetter* next_probe(const MailManagerState& now, int64_t time_ms, bool is_suspended) {
  const auto rank = [&now, time_ms](const WaitingLetter& x) {
    return std::tuple{probe_ms(now.pause(), x, time_ms), !x.letter().reason().empty(),
                      x.letter().due_ms()};
  };
  const WaitingLetter* out = nullptr;
  std::set<std::string_view> accounts;
  for (auto& x : now.waiting())
    if (may_leave(x.letter(), is_suspended) && accounts.insert(x.letter().account()).second
        && (!out || rank(x) < rank(*out)))
      out = &x;
  return out;
}

/// Decides between retrying an email later, failing it, and pausing the queue.
decision<event> put_off(const MailManagerState& now, const WaitingLetter& x,
                        const MailReport& report, const header& head) {
  const auto time_ms = head.time_ms;
  decision<event> result;
  const auto number = x.letter().letter();
  bool pauses = report.server_fault() || (report.unclear_rejection() && now.has_pause());
  if (report.unclear_rejection() && !pauses) {
    // The server accepted another email and rejects this one again: the email is at fault.
    if (x.rejected() && now.rejected_account().empty())
      return std::move(result.record(failed(number, report.reason())));
    // Two accounts in a row: probably the sender is at fault.
    pauses = !now.rejected_account().empty() && now.rejected_account() != x.letter().account();
    event rejected;
    rejected.set_rejected(number);
    result.record(std::move(rejected));
  }
  event outcome;
  if (pauses) {
    outcome.mutable_paused()->set_letter(number);
    outcome.mutable_paused()->set_time_ms(time_ms);
    outcome.mutable_paused()->set_reason(report.reason());
  } else if (is_out_of_patience(now, x, head.earliest_ms())) {
    outcome = failed(number, report.reason());
  } else {
    outcome.mutable_put_off()->set_letter(number);
    outcome.mutable_put_off()->set_due_ms(time_ms + mail_retries.delay_ms(report.attempts()));
    outcome.mutable_put_off()->set_reason(report.reason());
  }
  return std::move(result.record(std::move(outcome)));
}

/// Tells whether any email of a queue can be taken, without a copy of the queue.
class mail_due_check {
public:
  explicit mail_due_check(const MailManagerState& state)
    : tried_ms_{state.pause().tried_ms()},
      held_until_ms_{state.held_until_ms()},
      all_{groups_of(state, false)},
      not_held_{state.is_suspended() ? groups_of(state, true) : due_groups{}} {}

  bool operator()(int64_t now_ms, const clock_doubt&) const {
    const bool is_held = !is_due_or_misdated(held_until_ms_, now_ms, mail_hold_ms);
    return std::ranges::any_of(is_held ? not_held_ : all_, [this, now_ms](const auto& group) {
      const auto [lease_ms, interval_ms] = group.first;
      const auto& times = group.second;
      return (times.first_due_ms <= now_ms || is_future_dated(times.last_set_ms, now_ms))
             && is_due_or_misdated(lease_ms, now_ms, max_lease_ms)
             && is_due_or_misdated(tried_ms_ + interval_ms, now_ms, interval_ms);
    });
  }

private:
  struct due_times {
    int64_t first_due_ms = INT64_MAX;
    /// When the latest delay began.
    int64_t last_set_ms = 0;
  };

  /// By the end of the lease and the probe interval, which nearly all emails share.
  using due_groups = std::map<std::pair<int64_t, int64_t>, due_times>;

  static due_groups groups_of(const MailManagerState& state, bool is_suspended) {
    due_groups out;
    std::set<std::string_view> accounts;
    for (const auto& x : state.waiting()) {
      const auto& letter = x.letter();
      if (!may_leave(letter, is_suspended)
          || (state.has_pause() && !accounts.insert(letter.account()).second))
        continue;
      const auto interval_ms = state.has_pause() ? probe_interval_ms(state.pause(), letter) : 0;
      auto& times = out[{x.taken_until_ms(), interval_ms}];
      times.first_due_ms = std::min(times.first_due_ms, letter.due_ms());
      times.last_set_ms = std::max(times.last_set_ms, letter.due_ms() - letter_delay_ms(letter));
    }
    return out;
  }

  int64_t tried_ms_;
  int64_t held_until_ms_;
  due_groups all_;
  due_groups not_held_;
};

} // namespace

// -- sending --------------------------------------------------------------------------------------

std::optional<standing_effect> mail_manager::wanted_effect(const state& now,
                                                           const std::string& pyramid) {
  if (now.waiting().empty() && now.failed().empty())
    return std::nullopt;
  MailSend request;
  request.set_pyramid(pyramid);
  request.set_waiting(static_cast<uint32_t>(now.waiting_size()));
  request.set_failed(static_cast<uint32_t>(now.failed_size()));
  // Failed emails need no work, but count in the metrics.
  if (now.waiting().empty())
    return standing_effect{std::move(request), nullptr};
  if (now.has_pause())
    request.set_pause_reason(now.pause().reason());
  return standing_effect{std::move(request), mail_due_check{now}};
}

decided<event> mail_manager::decide(const state& now, const MailTake& message, const header& head) {
  decision<event> result;
  // A daily check that a wrong clock has put off would also date every new email. A deadline
  // takes effect once, and that clock may have used up tomorrow's, so the checks move by 1 ms.
  if (is_future_dated(now.next_day_ms() - mail_day_ms, head.latest_ms()))
    result.events.emplace_back().set_next_day_ms(
      next_day_after(head.plausible_ms(), now.next_day_ms() + 1));
  const auto* probe
    = now.has_pause() ? next_probe(now, head.time_ms, message.is_suspended()) : nullptr;
  for (auto& x : now.waiting()) {
    if (!may_leave(x.letter(), message.is_suspended()))
      continue;
    if (probe ? &x != probe || probe_ms(now.pause(), x, head.time_ms) > head.time_ms
              : free_ms(x, head.time_ms) > head.time_ms)
      continue;
    if (is_out_of_patience(now, x, head.earliest_ms())) {
      result.record(failed(x.letter().letter(), x.letter().reason()));
      continue;
    }
    event fact;
    auto& taken = *fact.mutable_taken();
    taken.set_letter(x.letter().letter());
    taken.set_time_ms(head.time_ms);
    taken.set_until_ms(head.time_ms + std::clamp(message.lease_ms(), min_lease_ms, max_lease_ms));
    taken.set_is_counted(head.allows(4));
    result.record(std::move(fact));
    auto letter = x.letter();
    letter.set_attempts(letter.attempts() + 1);
    resolve_items(now, message.pyramid(), letter);
    return std::move(result.answer_with(letter));
  }
  constexpr const char* nothing = "No email is due to be sent.";
  if (result.events.empty())
    return refuse(NOT_FOUND, nothing);
  return std::move(result.refuse_with(NOT_FOUND, nothing));
}

decided<event> mail_manager::decide(const state& now, const MailReport& message,
                                    const header& head) {
  decision<event> result;
  const auto* x = find_waiting(now, message.letter());
  if (!x)
    return result;
  const auto number = message.letter();
  event fact;
  switch (message.outcome()) {
    case DELIVERED:
    case NOT_NEEDED: {
      if (message.outcome() == DELIVERED && now.has_pause()) {
        event resumed;
        resumed.set_resumed_ms(head.time_ms);
        result.record(std::move(resumed));
      }
      fact.mutable_done()->set_letter(number);
      fact.mutable_done()->set_delivered(message.outcome() == DELIVERED);
      result.record(std::move(fact));
      letter_maker letters{now, head, result};
      write_about_missing(now, message, letters);
      return result;
    }
    case BOUNCED:
    case PUT_OFF:
      // Somebody else has it meanwhile.
      if (message.attempts() != x->letter().attempts())
        return result;
      if (message.outcome() == BOUNCED)
        return std::move(result.record(failed(number, message.reason())));
      return put_off(now, *x, message, head);
    default:
      return refuse(INVALID_ARGUMENT, "The report has no outcome.");
  }
}

decided<event> mail_manager::decide(const state& now, const MailHold& message, const header& head) {
  // A refusal leaves no record, so a league without email gets no queue.
  if (message.release() && now.held_until_ms() == 0)
    return refuse(CONFLICT, phrase("email.not-held", "This league's emails are not being held."));
  event held;
  if (message.is_suspended() && !message.release())
    held.set_suspended_ms(head.time_ms);
  else
    held.set_held_ms(message.release() ? 0 : head.time_ms);
  return decision<event>{}.record(std::move(held));
}

decided<event> mail_manager::decide(const state& now, const MailCount&, const header& head) {
  SentEmails reply;
  if (now.taken_ms() / mail_day_ms == head.time_ms / mail_day_ms)
    reply.set_today(now.sent_that_day());
  return decision<event>{}.answer_with(reply);
}

// -- what operators ask ---------------------------------------------------------------------------

decided<event> mail_manager::decide(const state& now, const MailGet& message, const header& head) {
  if (message.limit() > max_shown_letters)
    return refuse(INVALID_ARGUMENT,
                  "The limit must be at most " + std::to_string(max_shown_letters) + " emails.");
  const auto limit = static_cast<int>(message.limit() == 0 ? max_shown_letters : message.limit());
  Mail reply;
  reply.set_pyramid(message.pyramid());
  reply.set_waiting(static_cast<uint32_t>(now.waiting_size()));
  for (auto& x : now.waiting()) {
    if (reply.letters_size() < limit)
      *reply.add_letters() = x.letter();
    if (const auto next_ms = free_ms(x, head.time_ms);
        reply.next_ms() == 0 || next_ms < reply.next_ms())
      reply.set_next_ms(next_ms);
  }
  if (const auto* probe = now.has_pause() ? next_probe(now, head.time_ms, false) : nullptr) {
    *reply.mutable_pause() = now.pause();
    reply.set_next_ms(probe_ms(now.pause(), *probe, head.time_ms));
  }
  const auto is_sent_anyway
    = [&now](const WaitingLetter& x) { return now.is_suspended() && may_leave(x.letter(), true); };
  if (reply.next_ms() != 0 && std::ranges::none_of(now.waiting(), is_sent_anyway))
    reply.set_next_ms(std::max(reply.next_ms(), now.held_until_ms()));
  for (int i = std::max(0, now.failed_size() - limit); i < now.failed_size(); ++i)
    *reply.add_failed() = now.failed(i);
  reply.set_delivered(now.delivered());
  reply.set_dropped(now.dropped());
  reply.set_subscribers(static_cast<uint32_t>(now.subscribers_size()));
  return decision<event>{}.answer_with(reply);
}

decided<event> mail_manager::decide(const state& now, const MailRepeat& message,
                                    const header& head) {
  auto at = std::ranges::find(now.failed(), message.letter(), &MailLetter::letter);
  if (at == now.failed().end())
    return refuse(NOT_FOUND, phrase("email.not-failed",
                                    "Email {number} is not among the failed emails of {league, "
                                    "league}. It may have been resent already.",
                                    {{"number", std::to_string(message.letter())},
                                     {"league", excerpt(message.pyramid())}}));
  if (now.waiting_size() >= max_waiting_letters)
    return refuse_full_queue();
  event fact;
  fact.mutable_repeated()->set_letter(message.letter());
  fact.mutable_repeated()->set_time_ms(head.time_ms);
  decision<event> result;
  result.answer_with(*at);
  return std::move(result.record(std::move(fact)));
}

} // namespace touchline::actors
