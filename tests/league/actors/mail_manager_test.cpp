// The mail of a pyramid on its own: what makes letters, who gets them, and what becomes of them.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/mail_manager/mail_manager.hpp"
#include "messages/runtime/error.hpp"
#include "tests/support/actors/lone_context.hpp"

#include <algorithm>
#include <string>
#include <vector>

using namespace touchline;
using namespace touchline::testing;
using actors::mail_manager;

namespace {

constexpr int64_t minute = 60'000;
constexpr int64_t hour = 60 * minute;
constexpr int64_t day = 24 * hour;
/// Saturday 12 December 2026, 12:00 UTC.
constexpr int64_t saturday = int64_t{20'799} * day + 12 * hour;

/// A mail manager with a clock. What its events say again must be its state.
class post {
public:
  explicit post(std::string pyramid = "en") : pyramid_{std::move(pyramid)} {}

  ~post() {
    mail_manager::state again;
    for (auto& fact : events_)
      mail_manager::apply(again, fact);
    BOOST_TEST(shown(again) == shown(state_));
  }

  int64_t now_ms = saturday;
  std::string flow = "flow";
  uint32_t revision = UINT32_MAX;
  std::vector<MailAlert> forwarded;

  /// "ok", or code and sentence of the refusal.
  template <class Message>
  std::string send(const Message& message) {
    header head;
    head.time_ms = now_ms;
    head.correlation = flow;
    head.revision = revision;
    head.to = "mail-manager/" + pyramid_;
    auto decided = mail_manager::decide(state_, message, head);
    if (!decided)
      return said(decided.error());
    reply_ = decided->reply;
    for (const auto& sent : decided->messages)
      if (const auto* alert = dynamic_cast<const MailAlert*>(sent.body.get()))
        forwarded.push_back(*alert);
    for (auto& fact : decided->events) {
      mail_manager::apply(state_, fact);
      events_.push_back(fact);
    }
    // Filling the queue to its limit would take too long otherwise.
    if (!decided->events.empty() && state_.waiting_size() < 10)
      check_effect_is_due_with_the_queue();
    return decided->refused ? said(*decided->refused) : "ok";
  }

  /// Also at times that only a wrong clock shows.
  void check_effect_is_due_with_the_queue() const {
    const auto effect = mail_manager::wanted_effect(state_, pyramid_);
    for (const int64_t offset :
         {-day, -5 * minute, -minute, 0 * minute, minute / 12, minute, 5 * minute, day}) {
      header head;
      head.time_ms = now_ms + offset;
      Mail queue;
      queue.ParseFromString(mail_manager::decide(state_, MailGet{}, head)->reply);
      const auto is_due = effect && effect->is_due && effect->is_due(head.time_ms, {});
      if (is_due != (queue.waiting() > 0 && queue.next_ms() <= head.time_ms))
        BOOST_ERROR("mail.send and mail.get disagree at " << head.time_ms << ": " << shown(state_));
    }
  }

  void subscribe(const std::string& account, const std::vector<std::string>& teams,
                 const std::vector<MailKind>& without = {}) {
    MailSubscribe x;
    x.set_account(account);
    x.set_role(teams.empty() ? VIEWER : TEAM_OWNER);
    for (auto& team : teams)
      x.add_teams(team);
    for (auto kind : without)
      x.add_without_mail(kind);
    BOOST_TEST(send(x) == "ok");
  }

  void move(const std::string& home, const std::string& away, uint32_t number = 1) {
    InfoFixtureChanged x;
    x.set_league("en.1");
    x.set_season("2026-27");
    x.set_home(home);
    x.set_away(away);
    x.mutable_fixture()->set_number(number);
    x.mutable_fixture()->set_date("2026-12-20");
    BOOST_TEST(send(x) == "ok");
  }

  void invite(const std::string& account) {
    MailWrite x;
    x.set_account(account);
    x.set_kind(INVITATIONS);
    x.set_invitation(1);
    BOOST_TEST(send(x) == "ok");
  }

  /// The next letter; one with the number 0 when none is due.
  MailLetter take() {
    MailTake x;
    x.set_pyramid(pyramid_);
    x.set_lease_ms(minute);
    MailLetter out;
    if (send(x) == "ok")
      out.ParseFromString(reply_);
    return out;
  }

  void report(const MailLetter& letter, MailOutcome outcome, const std::string& reason = {},
              const std::vector<LeagueMatch>& missing = {}) {
    MailReport x;
    x.set_letter(letter.letter());
    x.set_attempts(letter.attempts());
    x.set_outcome(outcome);
    x.set_reason(reason);
    for (auto& match : missing)
      *x.add_missing() = match;
    BOOST_TEST(send(x) == "ok");
  }

  enum class rejection { server, unclear };

  /// Waits for the next email, has the server reject it, and returns its account.
  std::string reject_next(rejection how) {
    const auto letter = take_next();
    MailReport x;
    x.set_letter(letter.letter());
    x.set_attempts(letter.attempts());
    x.set_outcome(PUT_OFF);
    x.set_reason("550 no");
    x.set_server_fault(how == rejection::server);
    x.set_unclear_rejection(how == rejection::unclear);
    BOOST_TEST(send(x) == "ok");
    return letter.account();
  }

  MailLetter take_next() {
    now_ms = std::max(now_ms, mail().next_ms());
    auto letter = take();
    BOOST_TEST_REQUIRE(letter.letter() != 0u);
    return letter;
  }

  Mail mail() {
    Mail out;
    BOOST_TEST(send(MailGet{}) == "ok");
    out.ParseFromString(reply_);
    return out;
  }

  /// Goes to the next day on which results are looked at.
  void pass_day() {
    now_ms = mail_manager::deadline_ms(state_);
    BOOST_TEST(send(deadline_passed{now_ms}) == "ok");
  }

  /// The outcome for each team, or the refusal.
  std::string remind(uint32_t number, const std::vector<std::string>& teams) {
    MailRemind x;
    x.set_league("en.1");
    x.set_season("2026-27");
    x.set_number(number);
    x.mutable_teams()->Assign(teams.begin(), teams.end());
    if (auto outcome = send(x); outcome != "ok")
      return outcome;
    Reminders answer;
    answer.ParseFromString(reply_);
    std::string out;
    for (const auto& reminder : answer.reminders())
      out.append(Reminder::Outcome_Name(reminder.outcome())).append(" ");
    return out;
  }

  mail_manager::state& edit() { return state_; }
  const mail_manager::event& last_event() const { return events_.back(); }

private:
  static std::string said(const refusal& x) {
    return std::string{error_name(x.code)} + ": " + x.text;
  }

  std::string pyramid_;
  mail_manager::state state_;
  std::vector<mail_manager::event> events_;
  std::string reply_;
};

MailItem item_for_ash(MailItem::Topic topic, uint32_t number) {
  MailItem x;
  x.set_topic(topic);
  x.set_to_team("ash");
  x.set_league("en.1");
  x.set_number(number);
  return x;
}

LeagueMatch match_of(const std::string& home, const std::string& away) {
  LeagueMatch x;
  x.set_league("en.1");
  x.mutable_fixture()->set_home(home);
  x.mutable_fixture()->set_away(away);
  return x;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_moved_match_is_a_letter_to_each_account_of_its_clubs) {
  post x;
  x.subscribe("en/ash", {"ash"});
  x.subscribe("en/both", {"ash", "birch"});
  x.subscribe("en/cedar", {"cedar"});
  x.subscribe("en/quiet", {"birch"}, {MOVED_MATCHES});
  x.subscribe("en/vera", {});
  x.move("ash", "birch");
  auto mail = x.mail();
  BOOST_TEST_REQUIRE(mail.letters_size() == 2);
  BOOST_TEST(mail.letters(0).account() == "en/ash");
  BOOST_TEST(mail.letters(1).account() == "en/both");
  BOOST_TEST(mail.letters(1).matches(0).fixture().away() == "birch");
}

BOOST_AUTO_TEST_CASE(what_a_league_moves_at_once_is_one_letter_to_each_club) {
  post x;
  x.subscribe("en/ash", {"ash"});
  x.move("ash", "birch", 1);
  x.move("cedar", "ash", 2);
  BOOST_TEST(x.take().letter() == 0u);
  x.now_ms += actors::gathering_ms;
  BOOST_TEST(x.take().matches_size() == 2);
  // It is on its way: what comes now is another one.
  x.move("ash", "elm", 3);
  BOOST_TEST(x.mail().waiting() == 2u);
}

BOOST_AUTO_TEST_CASE(changes_that_keep_coming_are_sent_after_the_longest_wait) {
  post x;
  x.subscribe("en/ash", {"ash"});
  for (; x.now_ms < saturday + actors::longest_gathering_ms; x.now_ms += minute) {
    x.flow = std::to_string(x.now_ms);
    x.move("ash", "birch");
    BOOST_TEST(x.take().letter() == 0u);
  }
  BOOST_TEST(x.take().matches_size() == 1);
}

BOOST_AUTO_TEST_CASE(a_full_email_is_followed_by_another) {
  post x;
  x.subscribe("en/ash", {"ash"});
  MailAlert alert;
  alert.set_pyramid("en");
  for (uint32_t number = 0; number <= actors::max_letter_matches; ++number)
    *alert.add_items() = item_for_ash(MailItem::SCORE_UNCONFIRMED, number);
  BOOST_TEST(x.send(alert) == "ok");
  BOOST_TEST(x.take_next().items_size() == actors::max_letter_matches);
  BOOST_TEST(x.take_next().items_size() == 1);
}

BOOST_AUTO_TEST_CASE(an_unfinished_upgrade_gathers_with_the_events_of_the_last_release) {
  post x;
  x.revision = 2;
  x.subscribe("en/ash", {"ash"});
  x.move("ash", "birch", 1);
  x.move("cedar", "ash", 2);
  BOOST_TEST(x.last_event().has_extended());
  BOOST_TEST(x.take_next().matches_size() == 2);
}

BOOST_AUTO_TEST_CASE(a_team_is_reminded_of_a_match_once_an_hour) {
  post x;
  x.subscribe("en/ash", {"ash"});
  x.subscribe("en/birch", {"birch"}, {MISSING_RESULTS});
  BOOST_TEST(x.remind(1, {"ash", "birch"}) == "QUEUED TURNED_OFF ");
  BOOST_TEST(x.remind(1, {"ash", "cedar"}) == "ALREADY_REMINDED NO_ADDRESS ");
  BOOST_TEST(x.remind(2, {"ash"}) == "QUEUED ");
  x.now_ms += actors::reminder_pause_ms;
  BOOST_TEST(x.remind(1, {"ash"}) == "QUEUED ");
  BOOST_TEST(x.edit().reminded_size() == 1);
  using teams = std::vector<std::string>;
  for (const auto& wrong : {teams{}, teams(2, "ash"), teams{"a", "b", "c"}, teams{"Not a key"}})
    BOOST_TEST(x.remind(3, wrong).starts_with("invalid"));
  BOOST_TEST(x.remind(0, {"ash"}).starts_with("invalid"));
  BOOST_TEST(x.mail().waiting() == 3u);
}

/// The queues of two leagues, and the message with which "en" joins "big".
struct two_leagues {
  two_leagues() {
    join.set_pyramid("big");
    join.set_joining("en");
  }

  MailJoin join;
  post old;
  post big{"big"};
};

BOOST_FIXTURE_TEST_CASE(a_reminder_reaches_officials_with_an_account_in_the_league_that_was_joined,
                        two_leagues) {
  big.subscribe("big/club", {"en/ash"});
  big.subscribe("big/other", {"ash", "birch"});
  old.subscribe("en/birch", {"birch"});
  BOOST_TEST((old.send(join) == "ok" && big.send(join) == "ok"));
  BOOST_TEST(old.remind(1, {"ash", "birch"}) == "FORWARDED QUEUED ");
  BOOST_TEST(old.remind(1, {"ash", "birch"}) == "ALREADY_REMINDED ALREADY_REMINDED ");
  BOOST_TEST_REQUIRE(old.forwarded.size() == 1U);
  BOOST_TEST(big.send(old.forwarded.at(0)) == "ok");
  BOOST_TEST(big.take().account() == "big/club");
  BOOST_TEST(big.mail().waiting() == 1U);
  BOOST_TEST(old.mail().waiting() == 1U);
}

BOOST_FIXTURE_TEST_CASE(joined_leagues_pass_on_what_concerns_the_other, two_leagues) {
  big.subscribe("big/club", {"en/ash"});
  big.subscribe("big/ash", {"ash"});
  old.subscribe("en/ash", {"ash"});
  BOOST_TEST((old.send(join) == "ok" && big.send(join) == "ok"));
  MailAlert alert;
  alert.set_pyramid("en");
  *alert.add_items() = item_for_ash(MailItem::SUSPENSION, 1);
  BOOST_TEST(old.send(alert) == "ok");
  BOOST_TEST(big.send(old.forwarded.at(0)) == "ok");
  BOOST_TEST(big.forwarded.empty());
  BOOST_TEST_REQUIRE(big.mail().waiting() == 1u);
  BOOST_TEST(big.mail().letters(0).account() == "big/club");
  MailNotice notice;
  notice.set_pyramid("big");
  notice.set_text("Meeting");
  BOOST_TEST(big.send(notice) == "ok");
  BOOST_TEST(old.send(big.forwarded.at(0)) == "ok");
  BOOST_TEST(old.forwarded.size() == 1u);
  BOOST_TEST(old.take().items().at(0).text() == "Meeting");
  join.set_left(true);
  BOOST_TEST((old.send(join) == "ok" && big.send(join) == "ok"));
  BOOST_TEST((old.send(alert) == "ok" && big.send(notice) == "ok"));
  BOOST_TEST(old.forwarded.size() + big.forwarded.size() == 2u);
}

BOOST_AUTO_TEST_CASE(a_result_that_is_taken_back_moves_nothing) {
  post x;
  x.subscribe("en/ash", {"ash"});
  InfoFixtureChanged back;
  back.set_home("ash");
  back.set_away("birch");
  back.set_result_withdrawn(true);
  BOOST_TEST(x.send(back) == "ok");
  BOOST_TEST(x.mail().waiting() == 0u);
}

BOOST_AUTO_TEST_CASE(a_letter_is_with_one_sender_at_a_time_and_goes_when_it_is_delivered) {
  post x;
  x.invite("en/ash");
  x.now_ms += actors::gathering_ms;
  auto letter = x.take();
  BOOST_TEST(letter.letter() == 1u);
  BOOST_TEST(x.take().letter() == 0u);
  // Its sender has died: another one gets the same letter.
  x.now_ms += minute;
  auto again = x.take();
  BOOST_TEST(again.letter() == 1u);
  BOOST_TEST(again.made_ms() == letter.made_ms());
  BOOST_TEST(again.attempts() == 2u);
  // The first one was only slow: what it says of a failure is not heeded any more.
  x.report(letter, BOUNCED, "550 nobody");
  BOOST_TEST(x.mail().waiting() == 1u);
  x.report(again, DELIVERED);
  x.report(again, DELIVERED);
  BOOST_TEST(x.mail().waiting() == 0u);
  BOOST_TEST(x.mail().delivered() == 1u);
}

BOOST_AUTO_TEST_CASE(a_letter_that_is_put_off_comes_again_after_pauses_that_double) {
  post x;
  x.invite("en/ash");
  x.now_ms += actors::gathering_ms;
  auto pause_ms = actors::first_mail_pause_ms;
  while (pause_ms < actors::longest_mail_pause_ms) {
    x.report(x.take(), PUT_OFF, "451 later");
    BOOST_TEST(x.mail().next_ms() == x.now_ms + pause_ms);
    x.now_ms += pause_ms - 1;
    BOOST_TEST(x.take().letter() == 0u);
    ++x.now_ms;
    pause_ms *= 2;
  }
  x.report(x.take(), PUT_OFF, "451 later");
  BOOST_TEST(x.mail().next_ms() == x.now_ms + actors::longest_mail_pause_ms);
  // Its patience ends, and somebody sees why.
  x.now_ms += actors::mail_patience_ms;
  BOOST_TEST(x.take().letter() == 0u);
  auto mail = x.mail();
  BOOST_TEST(mail.waiting() == 0u);
  BOOST_TEST_REQUIRE(mail.failed_size() == 1);
  BOOST_TEST(mail.failed(0).reason() == "451 later");
}

BOOST_AUTO_TEST_CASE(a_letter_that_was_refused_is_kept_with_its_reason_and_can_be_repeated) {
  post x;
  x.invite("en/ash");
  x.now_ms += actors::gathering_ms;
  x.report(x.take(), BOUNCED, "550 nobody");
  MailRepeat repeat;
  repeat.set_pyramid("en");
  repeat.set_letter(7);
  BOOST_TEST(
    x.send(repeat)
    == "not-found: Email 7 is not among the failed emails of en. It may have been resent already.");
  repeat.set_letter(1);
  BOOST_TEST(x.send(repeat) == "ok");
  BOOST_TEST(x.mail().failed_size() == 0);
  BOOST_TEST(x.take().letter() == 1u);
}

BOOST_AUTO_TEST_CASE(a_quota_pauses_the_queue_for_days_and_costs_no_email_and_no_attempt) {
  post x;
  for (const auto* account : {"en/ash", "en/ash", "en/birch"})
    x.invite(account);
  x.reject_next(post::rejection::server);
  const auto since_ms = x.now_ms;
  BOOST_TEST(x.take().letter() == 0u);
  int probes = 0;
  for (; x.now_ms < since_ms + 3 * day; ++probes)
    x.reject_next(post::rejection::server);
  BOOST_TEST(probes < 3 * day / actors::longest_probe_interval_ms + 20);
  const auto paused = x.mail();
  BOOST_TEST(paused.pause().since_ms() == since_ms);
  BOOST_TEST(paused.pause().reason() == "550 no");
  BOOST_TEST(paused.next_ms() == x.now_ms + actors::longest_probe_interval_ms);
  std::vector<uint64_t> to_ash;
  for (int i = 0; i < 3; ++i) {
    const auto letter = i == 0 ? x.take_next() : x.take();
    BOOST_TEST(letter.attempts() == 1u);
    if (letter.account() == "en/ash")
      to_ash.push_back(letter.letter());
    x.report(letter, DELIVERED);
    BOOST_TEST(!x.mail().has_pause());
  }
  BOOST_TEST(to_ash == (std::vector<uint64_t>{1, 2}), boost::test_tools::per_element());
  BOOST_TEST(x.mail().delivered() == 3u);
  BOOST_TEST(x.mail().failed_size() == 0);
}

BOOST_AUTO_TEST_CASE(unclear_rejections_for_two_accounts_in_a_row_pause_the_queue) {
  post x;
  for (const auto* account : {"en/ash", "en/birch", "en/cedar"})
    x.invite(account);
  x.reject_next(post::rejection::unclear);
  BOOST_TEST(!x.mail().has_pause());
  for (int i = 0; i < 1'000; ++i) {
    x.reject_next(post::rejection::unclear);
    BOOST_TEST_REQUIRE(x.mail().has_pause());
  }
  BOOST_TEST(x.mail().waiting() == 3u);
}

BOOST_AUTO_TEST_CASE(an_unclear_rejection_fails_alone_once_the_server_accepts_other_emails) {
  post x;
  x.invite("en/typo");
  // Alone it could be about the sender.
  for (int i = 0; i < 3; ++i)
    x.reject_next(post::rejection::unclear);
  BOOST_TEST((x.mail().waiting() == 1u && !x.mail().has_pause()));
  x.invite("en/ash");
  x.report(x.take_next(), DELIVERED);
  BOOST_TEST(x.reject_next(post::rejection::unclear) == "en/typo");
  BOOST_TEST((x.mail().failed_size() == 1 && x.mail().waiting() == 0u));
}

BOOST_AUTO_TEST_CASE(bad_addresses_that_paused_the_queue_do_not_hold_up_a_new_email) {
  post x;
  x.invite("en/typo");
  x.invite("en/tyop");
  for (int i = 0; i < 20; ++i)
    x.reject_next(post::rejection::unclear);
  BOOST_TEST(x.mail().has_pause());
  x.invite("en/ash");
  x.now_ms += actors::first_mail_pause_ms;
  const auto letter = x.take();
  BOOST_TEST(letter.account() == "en/ash");
  x.report(letter, DELIVERED);
  x.reject_next(post::rejection::unclear);
  x.reject_next(post::rejection::unclear);
  BOOST_TEST((x.mail().failed_size() == 2 && !x.mail().has_pause()));
}

BOOST_AUTO_TEST_CASE(a_pause_ends_when_no_email_is_left) {
  post x;
  x.invite("en/ash");
  x.reject_next(post::rejection::server);
  x.report(x.take_next(), NOT_NEEDED);
  BOOST_TEST(!x.edit().has_pause());
}

BOOST_AUTO_TEST_CASE(each_day_results_are_looked_at_and_each_monday_everybody_gets_his_sheet) {
  post x;
  x.subscribe("en/ash", {"ash"});
  x.subscribe("en/birch", {"birch"}, {MISSING_RESULTS, WEEKLY_SHEET});
  // Where nobody sends mail, days make no letters.
  x.pass_day();
  BOOST_TEST(x.now_ms == saturday + 18 * hour);
  BOOST_TEST(x.mail().waiting() == 0u);
  x.invite("en/ash");
  x.now_ms += minute;
  x.report(x.take(), DELIVERED);
  x.pass_day();
  auto look = x.take();
  BOOST_TEST(look.kind() == MISSING_RESULTS);
  BOOST_TEST(look.account() == "");
  BOOST_TEST(look.from() == "2026-12-13");
  BOOST_TEST(look.to() == "2026-12-14");
  x.report(look, NOT_NEEDED, {}, {match_of("ash", "birch"), match_of("cedar", "elm")});
  auto sheet = x.take();
  BOOST_TEST(sheet.kind() == WEEKLY_SHEET);
  BOOST_TEST(sheet.account() == "en/ash");
  BOOST_TEST(sheet.from() == "2026-12-07");
  BOOST_TEST(sheet.to() == "2026-12-21");
  auto missing = x.take();
  BOOST_TEST(missing.account() == "en/ash");
  BOOST_TEST(missing.matches_size() == 1);
  BOOST_TEST(x.take().letter() == 0u);
  // A node that was away for a week looks at all of it, once.
  x.now_ms = mail_manager::deadline_ms(x.edit()) + 7 * day + minute;
  const deadline_passed late{mail_manager::deadline_ms(x.edit())};
  BOOST_TEST(x.send(late) == "ok");
  BOOST_TEST(x.send(late) == "ok");
  auto all = x.mail();
  BOOST_TEST(all.letters(all.letters_size() - 2).from() == "2026-12-14");
  BOOST_TEST(all.letters(all.letters_size() - 2).to() == "2026-12-22");
}

BOOST_AUTO_TEST_CASE(the_daily_check_takes_todays_date_in_the_leagues_time_zone) {
  post x;
  InfoTimeZoneSet zone;
  zone.set_time_zone("Pacific/Pago_Pago");
  BOOST_TEST(x.send(zone) == "ok");
  x.subscribe("en/ash", {"ash"});
  x.pass_day();
  x.invite("en/ash");
  x.now_ms += minute;
  x.report(x.take(), DELIVERED);
  // It is Monday in UTC, but still Sunday in Pago Pago, so there is no weekly summary yet.
  x.pass_day();
  const auto look = x.take();
  BOOST_TEST(look.from() == "2026-12-12");
  BOOST_TEST(look.to() == "2026-12-13");
  BOOST_TEST(x.take().letter() == 0u);
}

BOOST_AUTO_TEST_CASE(an_account_that_gets_no_mail_any_more_is_forgotten) {
  post x;
  x.subscribe("en/ash", {"ash"});
  BOOST_TEST(mail_manager::deadline_ms(x.edit()) != 0);
  MailSubscribe gone;
  gone.set_account("en/ash");
  BOOST_TEST(x.send(gone) == "ok");
  BOOST_TEST(x.send(gone) == "ok");
  x.move("ash", "birch");
  BOOST_TEST(x.mail().waiting() == 0u);
  BOOST_TEST(mail_manager::deadline_ms(x.edit()) == 0);
}

BOOST_AUTO_TEST_CASE(letters_for_which_there_is_no_room_are_counted) {
  lone_context<mail_manager> x;
  for (int i = 0; i < actors::max_waiting_letters; ++i)
    x.edit().add_waiting();
  MailWrite letter;
  letter.set_account("en/ash");
  letter.set_kind(LOST_PASSWORDS);
  x.take(letter);
  auto mail = x.answer<Mail>(MailGet{});
  BOOST_TEST(mail.waiting() == static_cast<uint32_t>(actors::max_waiting_letters));
  BOOST_TEST(mail.letters_size() == static_cast<int>(actors::max_shown_letters));
  BOOST_TEST(mail.dropped() == 1u);
}
