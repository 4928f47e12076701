#include "actors/mail_manager/mail_manager.hpp"

#include "actors/calendar.hpp"
#include "actors/cups/cup_model.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <chrono>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace touchline::actors {

namespace {

using event = MailManagerEvent;
using days = std::chrono::sys_days;

constexpr int64_t day_ms = int64_t{24} * 60 * 60'000;

// -- days -----------------------------------------------------------------------------------------

days date_of(int64_t time_ms) {
  return days{std::chrono::days{time_ms / day_ms}};
}

std::string text_of(days day) {
  return to_text(std::chrono::year_month_day{day});
}

int64_t next_day_after(int64_t time_ms) {
  return ((time_ms - day_begins_ms) / day_ms + 1) * day_ms + day_begins_ms;
}

/// The last Monday behind `after` and not behind `until`, if there is one.
std::optional<days> monday_between(days after, days until) {
  const auto monday = until - (std::chrono::weekday{until} - std::chrono::Monday);
  return monday > after ? std::optional{monday} : std::nullopt;
}

// -- letters --------------------------------------------------------------------------------------

const WaitingLetter* find_waiting(const MailManagerState& now, uint64_t number) {
  auto at = std::ranges::find(now.waiting(), number,
                              [](const WaitingLetter& x) { return x.letter().letter(); });
  return at == now.waiting().end() ? nullptr : &*at;
}

/// Numbers the letters of one decision, and leaves out those for which there is no room.
class letter_maker {
public:
  letter_maker(const MailManagerState& now, const header& head, decision<event>& result)
    : now_{now},
      head_{head},
      result_{result} {}

  void add(MailLetter letter, int64_t delay_ms = 0) {
    event fact;
    if (now_.waiting_size() + static_cast<int>(made_) >= max_waiting_letters) {
      fact.set_dropped(true);
      result_.record(std::move(fact));
      return;
    }
    letter.set_letter(now_.letters() + ++made_);
    letter.set_made_ms(head_.time_ms);
    letter.set_due_ms(head_.time_ms + delay_ms);
    auto& made = *fact.mutable_made();
    *made.mutable_letter() = std::move(letter);
    made.set_flow(head_.correlation);
    made.set_since_ms(head_.time_ms);
    result_.record(std::move(fact));
  }

private:
  const MailManagerState& now_;
  const header& head_;
  decision<event>& result_;
  uint64_t made_ = 0;
};

MailLetter letter_about(MailKind kind, const std::string& account) {
  MailLetter out;
  out.set_kind(kind);
  out.set_account(account);
  return out;
}

bool gets(const Subscriber& who, MailKind what) {
  return std::ranges::find(who.without_mail(), static_cast<int>(what)) == who.without_mail().end();
}

bool plays(const Subscriber& who, const Fixture& match) {
  return who.role() == TEAM_OWNER && std::ranges::any_of(who.teams(), [&match](auto& team) {
           return team == match.home() || team == match.away();
         });
}

/// The letter that waits for more of what one flow changes, if there is one.
const WaitingLetter* find_open(const MailManagerState& now, const std::string& account,
                               const std::string& flow) {
  auto at = std::ranges::find_if(now.waiting(), [&](const WaitingLetter& x) {
    return x.letter().kind() == MOVED_MATCHES && x.letter().attempts() == 0 && !flow.empty()
           && x.flow() == flow && x.letter().account() == account
           && x.letter().matches_size() < max_letter_matches;
  });
  return at == now.waiting().end() ? nullptr : &*at;
}

/// To each club a letter about its matches that have no result.
void write_about_missing(const MailManagerState& now, const MailReport& report,
                         letter_maker& letters) {
  for (auto& who : now.subscribers()) {
    if (!gets(who, MISSING_RESULTS))
      continue;
    auto letter = letter_about(MISSING_RESULTS, who.account());
    for (auto& match : report.missing())
      if (plays(who, match.fixture()) && letter.matches_size() < max_letter_matches)
        *letter.add_matches() = match;
    if (!letter.matches().empty())
      letters.add(std::move(letter));
  }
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

int64_t pause_after(uint32_t attempts) {
  auto pause_ms = first_mail_pause_ms;
  for (uint32_t i = 1; i < attempts && pause_ms < longest_mail_pause_ms; ++i)
    pause_ms *= 2;
  return std::min(pause_ms, longest_mail_pause_ms);
}

bool is_out_of_patience(const MailManagerState& now, const WaitingLetter& x, int64_t time_ms) {
  return !now.has_pause() && time_ms - x.since_ms() > mail_patience_ms;
}

int64_t free_ms(const WaitingLetter& x) {
  return std::max(x.letter().due_ms(), x.taken_until_ms());
}

// -- pauses (docs/adr/0056-pausing-the-mail-queue.md) ---------------------------------------------

/// When a paused queue may try this email. The interval doubles while the pause lasts. An email
/// that was never tried does not wait that long, because the server may object only to the others.
int64_t probe_ms(const MailPause& pause, const WaitingLetter& x) {
  const auto interval_ms = x.letter().reason().empty()
                             ? first_mail_pause_ms
                             : std::clamp(pause.tried_ms() - pause.since_ms(), first_mail_pause_ms,
                                          longest_probe_interval_ms);
  return std::max(free_ms(x), pause.tried_ms() + interval_ms);
}

/// The email that a paused queue tries next. Accounts take turns, so that one bad address cannot
/// keep the queue paused, and each account's emails stay in order.
const WaitingLetter* next_probe(const MailManagerState& now) {
  const auto rank = [&now](const WaitingLetter& x) {
    return std::tuple{probe_ms(now.pause(), x), !x.letter().reason().empty(), x.letter().due_ms()};
  };
  const WaitingLetter* out = nullptr;
  std::set<std::string_view> accounts;
  for (auto& x : now.waiting())
    if (accounts.insert(x.letter().account()).second && (!out || rank(x) < rank(*out)))
      out = &x;
  return out;
}

/// Decides between retrying an email later, failing it, and pausing the queue.
decision<event> put_off(const MailManagerState& now, const WaitingLetter& x,
                        const MailReport& report, int64_t time_ms) {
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
  } else if (is_out_of_patience(now, x, time_ms)) {
    outcome = failed(number, report.reason());
  } else {
    outcome.mutable_put_off()->set_letter(number);
    outcome.mutable_put_off()->set_due_ms(time_ms + pause_after(report.attempts()));
    outcome.mutable_put_off()->set_reason(report.reason());
  }
  return std::move(result.record(std::move(outcome)));
}

/// A subscription in the league that teams were carried into; one that ends it if the account has
/// none of those teams. `carried` is not empty.
template <class Account>
MailSubscribe carried_subscription(const google::protobuf::RepeatedPtrField<CarriedTeam>& carried,
                                   const Account& who) {
  MailSubscribe out;
  out.set_pyramid(std::string{pyramid_of(carried[0].to_league())});
  out.set_account(who.account());
  for (const auto& x : carried)
    if (std::ranges::count(who.teams(), x.team()) > 0)
      out.add_teams(x.to_team());
  if (!out.teams().empty())
    out.set_role(who.role());
  *out.mutable_without_mail() = who.without_mail();
  return out;
}

// -- apply ----------------------------------------------------------------------------------------

void apply_subscribed(MailManagerState& now, const event::Subscribed& fact) {
  auto& all = *now.mutable_subscribers();
  auto at = std::ranges::lower_bound(all, fact.who().account(), {}, &Subscriber::account);
  if (at != all.end() && at->account() == fact.who().account()) {
    *at = fact.who();
  } else {
    const auto place = at - all.begin();
    *all.Add() = fact.who();
    std::rotate(all.begin() + place, all.end() - 1, all.end());
  }
  if (fact.next_day_ms() != 0)
    now.set_next_day_ms(fact.next_day_ms());
}

void apply_unsubscribed(MailManagerState& now, const std::string& account) {
  auto& all = *now.mutable_subscribers();
  all.erase(
    std::remove_if(all.begin(), all.end(), [&account](auto& x) { return x.account() == account; }),
    all.end());
}

/// Nothing when the letter is not there.
template <class Change>
void change(MailManagerState& now, uint64_t number, Change what) {
  for (auto& x : *now.mutable_waiting())
    if (x.letter().letter() == number)
      return what(x);
}

/// Takes a letter out of those that wait.
MailLetter extract(MailManagerState& now, uint64_t number) {
  MailLetter out;
  auto& all = *now.mutable_waiting();
  for (int i = 0; i < all.size(); ++i)
    if (all[i].letter().letter() == number) {
      out = std::move(*all[i].mutable_letter());
      all.DeleteSubrange(i, 1);
      break;
    }
  // Without an email to try, nothing would ever end the pause.
  if (all.empty()) {
    now.clear_pause();
    now.clear_rejected_account();
  }
  return out;
}

void apply_paused(MailManagerState& now, const event::Paused& paused) {
  if (!now.has_pause())
    now.mutable_pause()->set_since_ms(paused.time_ms());
  now.mutable_pause()->set_tried_ms(paused.time_ms());
  now.mutable_pause()->set_reason(paused.reason());
  change(now, paused.letter(), [&paused](WaitingLetter& x) {
    x.clear_taken_until_ms();
    x.mutable_letter()->set_attempts(std::max(x.letter().attempts(), 1U) - 1);
    x.mutable_letter()->set_due_ms(paused.time_ms());
    x.mutable_letter()->set_reason(paused.reason());
  });
}

/// The time of the pause does not count towards an email's expiry.
void apply_resumed(MailManagerState& now, int64_t time_ms) {
  for (auto& x : *now.mutable_waiting())
    x.set_since_ms(std::min(time_ms, x.since_ms() + time_ms - now.pause().since_ms()));
  now.clear_pause();
}

void apply_failed(MailManagerState& now, const event::Failed& fact) {
  auto letter = extract(now, fact.letter());
  letter.set_reason(fact.reason());
  auto& all = *now.mutable_failed();
  *all.Add() = std::move(letter);
  if (all.size() > max_failed_letters)
    all.DeleteSubrange(0, all.size() - max_failed_letters);
}

void apply_repeated(MailManagerState& now, const event::Repeated& fact) {
  auto& all = *now.mutable_failed();
  for (int i = 0; i < all.size(); ++i)
    if (all[i].letter() == fact.letter()) {
      auto& again = *now.add_waiting();
      *again.mutable_letter() = std::move(all[i]);
      again.mutable_letter()->set_due_ms(fact.time_ms());
      again.set_since_ms(fact.time_ms());
      all.DeleteSubrange(i, 1);
      return;
    }
}

} // namespace

// -- who gets what --------------------------------------------------------------------------------

decided<event> mail_manager::decide(const state& now, const MailSubscribe& message,
                                    const header& head) {
  decision<event> result;
  if (!now.carried().empty())
    result.send(carried_subscription(now.carried(), message));
  const bool is_known
    = std::ranges::binary_search(now.subscribers(), message.account(), {}, &Subscriber::account);
  event fact;
  if (message.role() == ROLE_UNSPECIFIED) {
    if (!is_known)
      return result;
    fact.set_unsubscribed(message.account());
    return std::move(result.record(std::move(fact)));
  }
  if (!is_known && now.subscribers_size() >= max_subscribers)
    return result;
  auto& who = *fact.mutable_subscribed()->mutable_who();
  who.set_account(message.account());
  who.set_role(message.role());
  *who.mutable_teams() = message.teams();
  *who.mutable_without_mail() = message.without_mail();
  if (now.subscribers().empty())
    fact.mutable_subscribed()->set_next_day_ms(next_day_after(head.time_ms));
  return std::move(result.record(std::move(fact)));
}

decided<event> mail_manager::decide(const state& now, const InfoTeamCarried& message,
                                    const header&) {
  decision<event> result;
  if (std::ranges::count(now.carried(), message.team(), &CarriedTeam::team) > 0)
    return result;
  event fact;
  fact.mutable_carried()->set_team(message.team());
  fact.mutable_carried()->set_to_league(message.to_league());
  fact.mutable_carried()->set_to_team(message.to_team());
  auto carried = now.carried();
  *carried.Add() = fact.carried();
  for (const auto& who : now.subscribers())
    if (std::ranges::count(who.teams(), message.team()) > 0)
      result.send(carried_subscription(carried, who));
  return std::move(result.record(std::move(fact)));
}

// -- what makes letters ---------------------------------------------------------------------------

decided<event> mail_manager::decide(const state& now, const MailWrite& message,
                                    const header& head) {
  decision<event> result;
  auto letter = letter_about(message.kind(), message.account());
  letter.set_invitation(message.invitation());
  // Who gives somebody an address and invites him does so in two steps: the last one counts.
  letter_maker{now, head, result}.add(std::move(letter),
                                      message.kind() == INVITATIONS ? gathering_ms : 0);
  return result;
}

decided<event> mail_manager::decide(const state& now, const InfoFixtureChanged& message,
                                    const header& head) {
  decision<event> result;
  // A result that was taken back moves nothing, and a season that is removed says so to each team.
  const auto is_cancelled = is_superseded(message.fixture());
  if (message.away().empty() || (message.result_withdrawn() && !is_cancelled)
      || message.fixture().has_score())
    return result;
  LeagueMatch match;
  match.set_league(message.league());
  match.set_season(message.season());
  *match.mutable_fixture() = message.fixture();
  match.mutable_fixture()->set_home(message.home());
  match.mutable_fixture()->set_away(message.away());
  letter_maker letters{now, head, result};
  for (auto& who : now.subscribers()) {
    if (!plays(who, match.fixture()) || !gets(who, MOVED_MATCHES))
      continue;
    if (const auto* open = find_open(now, who.account(), head.correlation)) {
      event fact;
      fact.mutable_extended()->set_letter(open->letter().letter());
      *fact.mutable_extended()->mutable_match() = match;
      result.record(std::move(fact));
      continue;
    }
    auto letter = letter_about(MOVED_MATCHES, who.account());
    *letter.add_matches() = match;
    letters.add(std::move(letter), gathering_ms);
  }
  return result;
}

decided<event> mail_manager::decide(const state& now, const DeadlinePassed& message,
                                    const header& head) {
  decision<event> result;
  if (message.deadline_ms() < now.next_day_ms())
    return result;
  event fact;
  fact.set_next_day_ms(next_day_after(head.time_ms));
  result.record(std::move(fact));
  if (now.taken_ms() == 0 || head.time_ms - now.taken_ms() > silence_ms)
    return result;
  letter_maker letters{now, head, result};
  const auto last = date_of(now.next_day_ms()) - std::chrono::days{1};
  const auto today = date_of(head.time_ms);
  auto look = letter_about(MISSING_RESULTS, {});
  look.set_from(text_of(last));
  look.set_to(text_of(today));
  letters.add(std::move(look));
  if (auto monday = monday_between(last, today))
    for (auto& who : now.subscribers())
      if (gets(who, WEEKLY_SHEET)) {
        auto sheet = letter_about(WEEKLY_SHEET, who.account());
        sheet.set_from(text_of(*monday - std::chrono::days{7}));
        sheet.set_to(text_of(*monday + std::chrono::days{7}));
        letters.add(std::move(sheet));
      }
  return result;
}

// -- sending --------------------------------------------------------------------------------------

decided<event> mail_manager::decide(const state& now, const MailTake& message, const header& head) {
  decision<event> result;
  const auto* probe = now.has_pause() ? next_probe(now) : nullptr;
  for (auto& x : now.waiting()) {
    if (probe ? &x != probe || probe_ms(now.pause(), x) > head.time_ms : free_ms(x) > head.time_ms)
      continue;
    if (is_out_of_patience(now, x, head.time_ms)) {
      result.record(failed(x.letter().letter(), x.letter().reason()));
      continue;
    }
    event fact;
    auto& taken = *fact.mutable_taken();
    taken.set_letter(x.letter().letter());
    taken.set_time_ms(head.time_ms);
    taken.set_until_ms(head.time_ms + std::clamp(message.lease_ms(), min_lease_ms, max_lease_ms));
    result.record(std::move(fact));
    auto letter = x.letter();
    letter.set_attempts(letter.attempts() + 1);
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
      return put_off(now, *x, message, head.time_ms);
    default:
      return refuse(INVALID_ARGUMENT, "The report has no outcome.");
  }
}

// -- what operators ask ---------------------------------------------------------------------------

decided<event> mail_manager::decide(const state& now, const MailGet& message, const header&) {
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
    if (reply.next_ms() == 0 || free_ms(x) < reply.next_ms())
      reply.set_next_ms(free_ms(x));
  }
  if (const auto* probe = now.has_pause() ? next_probe(now) : nullptr) {
    *reply.mutable_pause() = now.pause();
    reply.set_next_ms(probe_ms(now.pause(), *probe));
  }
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
    return refuse(OVERLOADED, phrase("email.queue-full",
                                     "Too many emails are waiting to be sent. Try again later."));
  event fact;
  fact.mutable_repeated()->set_letter(message.letter());
  fact.mutable_repeated()->set_time_ms(head.time_ms);
  decision<event> result;
  result.answer_with(*at);
  return std::move(result.record(std::move(fact)));
}

void mail_manager::apply(state& now, const event& fact) {
  switch (fact.event_case()) {
    case event::kSubscribed:
      return apply_subscribed(now, fact.subscribed());
    case event::kCarried:
      *now.add_carried() = fact.carried();
      return;
    case event::kUnsubscribed:
      return apply_unsubscribed(now, fact.unsubscribed());
    case event::kMade:
      now.set_letters(fact.made().letter().letter());
      *now.add_waiting() = fact.made();
      return;
    case event::kExtended:
      return change(now, fact.extended().letter(), [&fact](WaitingLetter& x) {
        *x.mutable_letter()->add_matches() = fact.extended().match();
      });
    case event::kTaken:
      now.set_taken_ms(fact.taken().time_ms());
      return change(now, fact.taken().letter(), [&fact](WaitingLetter& x) {
        x.set_taken_until_ms(fact.taken().until_ms());
        x.mutable_letter()->set_attempts(x.letter().attempts() + 1);
      });
    case event::kPutOff:
      return change(now, fact.put_off().letter(), [&fact](WaitingLetter& x) {
        x.clear_taken_until_ms();
        x.mutable_letter()->set_due_ms(fact.put_off().due_ms());
        x.mutable_letter()->set_reason(fact.put_off().reason());
      });
    case event::kFailed:
      return apply_failed(now, fact.failed());
    case event::kDone:
      extract(now, fact.done().letter());
      now.set_delivered(now.delivered() + (fact.done().delivered() ? 1 : 0));
      if (fact.done().delivered())
        now.clear_rejected_account();
      return;
    case event::kPaused:
      return apply_paused(now, fact.paused());
    case event::kResumedMs:
      return apply_resumed(now, fact.resumed_ms());
    case event::kRejected:
      return change(now, fact.rejected(), [&now](WaitingLetter& x) {
        x.set_rejected(true);
        now.set_rejected_account(x.letter().account());
      });
    case event::kRepeated:
      return apply_repeated(now, fact.repeated());
    case event::kNextDayMs:
      return now.set_next_day_ms(fact.next_day_ms());
    case event::kDropped:
      return now.set_dropped(now.dropped() + 1);
    case event::EVENT_NOT_SET:
      return;
  }
}

int64_t mail_manager::deadline_ms(const state& now) {
  return now.subscribers().empty() ? 0 : now.next_day_ms();
}

} // namespace touchline::actors
