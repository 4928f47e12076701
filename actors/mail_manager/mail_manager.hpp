// The mail of a pyramid: who gets what, and the letters that wait until a mail server has taken
// them. Address: mail-manager/PYRAMID, and mail-manager/_ for accounts of no pyramid. Nothing is
// sent here: who sends takes one letter at a time and reports what became of it
// (server/mail/mail_sender.hpp).
#pragma once

#include "actors/mail_manager/mail_manager.pb.h"
#include "messages/fixtures.hpp"
#include "messages/joining.hpp"
#include "messages/mail.hpp"
#include "messages/runtime/operations.hpp"
#include "touchline/entity.hpp"

#include <cstdint>

namespace touchline::actors {

/// Accounts that get mail, and letters that wait or could not be sent.
inline constexpr int max_subscribers = 4'096;
inline constexpr int max_waiting_letters = 4'096;
inline constexpr int max_failed_letters = 256;
/// Matches or items that one email is about. Further ones start another email.
inline constexpr int max_letter_matches = 64;
/// Reminders that wait for their time. Further ones are counted as dropped.
inline constexpr int max_scheduled_items = 4'096;
/// Teams that are remembered as reminded. Beyond that, the oldest can be reminded again early.
inline constexpr int max_recent_reminders = 1'024;
/// Notices whose text is stored. The unsent emails of an older one are not sent.
inline constexpr int max_emailed_notices = 32;
/// Letters of each list in an answer.
inline constexpr uint32_t max_shown_letters = 100;

/// Times in milliseconds. A letter that was put off is tried again after the first pause, then each
/// time after twice as long, up to the longest one; after its patience it has failed.
inline constexpr int64_t first_mail_pause_ms = 5'000;
inline constexpr int64_t longest_mail_pause_ms = int64_t{60} * 60'000;
inline constexpr int64_t mail_patience_ms = int64_t{2} * 24 * 60 * 60'000;
/// The longest time between two attempts while the queue is paused.
inline constexpr int64_t longest_probe_interval_ms = int64_t{5} * 60'000;
/// An email about a change is sent when no further change has come for `gathering_ms`, and at the
/// latest `longest_gathering_ms` after the first.
inline constexpr int64_t gathering_ms = int64_t{5} * 60'000;
inline constexpr int64_t longest_gathering_ms = int64_t{15} * 60'000;
inline constexpr int64_t invitation_delay_ms = 2'000;
/// The shortest time between two reminders that an administrator sends a team about one match.
inline constexpr int64_t reminder_pause_ms = int64_t{60} * 60'000;
inline constexpr int64_t mail_day_ms = int64_t{24} * 60 * 60'000;
/// When a day begins on which results are looked at, after midnight of UTC.
inline constexpr int64_t day_begins_ms = int64_t{6} * 60 * 60'000;
/// Where nobody took a letter for so long, no mail is sent, and days make no letters.
inline constexpr int64_t silence_ms = int64_t{30} * 24 * 60 * 60'000;
/// Who takes a letter has it for at least, and at most, so long.
inline constexpr int64_t min_lease_ms = 1'000;
inline constexpr int64_t max_lease_ms = int64_t{10} * 60'000;

/// The context "mail-manager".
struct mail_manager {
  static constexpr std::string_view kind = "mail-manager";
  using state = MailManagerState;
  using event = MailManagerEvent;
  using messages = message_list<MailSubscribe, MailWrite, InfoFixtureChanged, DeadlinePassed,
                                MailTake, MailReport, MailGet, MailRepeat, InfoTeamCarried,
                                MailAlert, MailNotice, MailRemind, MailJoin>;

  static decided<event> decide(const state&, const MailSubscribe&, const header&);

  /// Subscribes the officials of a carried team in its new league.
  static decided<event> decide(const state&, const InfoTeamCarried&, const header&);

  /// Makes a letter.
  static decided<event> decide(const state&, const MailWrite&, const header&);

  /// Queues or schedules an email to each recipient, and passes items on to the queues of joined
  /// leagues and of the server's administrators.
  static decided<event> decide(const state&, const MailAlert&, const header&);
  static decided<event> decide(const state&, const MailNotice&, const header&);

  /// Answers with the outcome for each team. The match is checked when the email is sent.
  static decided<event> decide(const state&, const MailRemind&, const header&);

  static decided<event> decide(const state&, const MailJoin&, const header&);

  /// Queues an email to each official of the two teams. Quick changes are gathered into one.
  static decided<event> decide(const state&, const InfoFixtureChanged&, const header&);

  /// Queues scheduled items, the daily check of results and, on Mondays, the weekly summary.
  static decided<event> decide(const state&, const DeadlinePassed&, const header&);

  /// Answers with the oldest letter that is due; NOT_FOUND when none is. A paused queue hands out
  /// one email at a time to probe the server, and none of its emails expires.
  static decided<event> decide(const state&, const MailTake&, const header&);

  /// Heeded for a letter that is still there; a failure only from who took it last.
  static decided<event> decide(const state&, const MailReport&, const header&);

  static decided<event> decide(const state&, const MailGet&, const header&);

  /// Refuses a letter that has not failed.
  static decided<event> decide(const state&, const MailRepeat&, const header&);

  static void apply(state&, const event&);

  /// The next daily check or scheduled item. 0 if nobody gets email.
  static int64_t deadline_ms(const state&);
};

} // namespace touchline::actors
