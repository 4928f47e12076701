// The mail of a pyramid: who gets what, and the letters that wait until a mail server has taken
// them. Address: mail-manager/PYRAMID, and mail-manager/_ for accounts of no pyramid. Nothing is
// sent here: the effect mail.send takes one email at a time and reports the outcome
// (server/mail/mail_effect.hpp).
#pragma once

#include "actors/league/mail_manager/mail_limits.hpp"
#include "actors/league/mail_manager/mail_manager.pb.h"
#include "messages/league/administration/hosting.hpp"
#include "messages/league/administration/joining.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/money/ledger_links.hpp"
#include "touchline/entity.hpp"

#include <cstdint>

namespace touchline::actors {

/// The context "mail-manager".
struct mail_manager {
  static constexpr std::string_view kind = "mail-manager";
  using state = MailManagerState;
  using event = MailManagerEvent;
  using messages
    = message_list<MailSubscribe, MailWrite, InfoFixtureChanged, MailTake, MailReport, MailGet,
                   MailRepeat, InfoTeamCarried, MailAlert, MailNotice, MailRemind, MailJoin,
                   InfoTimeZoneSet, MailHold, MailCount, MailDemand>;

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

  /// Answers with the outcome for each club. Its balance is read when the email is sent.
  static decided<event> decide(const state&, const MailDemand&, const header&);

  static decided<event> decide(const state&, const MailJoin&, const header&);

  /// Queues an email to each official of the two teams. Quick changes are gathered into one.
  static decided<event> decide(const state&, const InfoFixtureChanged&, const header&);

  /// Stores the time zone in which the daily check and the weekly summary take today's date.
  static decided<event> decide(const state&, const InfoTimeZoneSet&, const header&);

  /// Queues scheduled items, the daily check of results and, on Mondays, the weekly summary.
  static decided<event> decide(const state&, const deadline_passed&, const header&);

  /// Answers with the oldest letter that is due; NOT_FOUND when none is. A paused queue hands out
  /// one email at a time to probe the server, and none of its emails expires.
  static decided<event> decide(const state&, const MailTake&, const header&);

  /// Heeded for a letter that is still there; a failure only from who took it last.
  static decided<event> decide(const state&, const MailReport&, const header&);

  static decided<event> decide(const state&, const MailGet&, const header&);

  /// Emails do not expire while they are held.
  static decided<event> decide(const state&, const MailHold&, const header&);
  static decided<event> decide(const state&, const MailCount&, const header&);

  /// Refuses a letter that has not failed.
  static decided<event> decide(const state&, const MailRepeat&, const header&);

  static void apply(state&, const event&);

  /// The next daily check or scheduled item. 0 if nobody gets email.
  static int64_t deadline_ms(const state&);

  /// mail.send, which is due whenever mail.take would find an email.
  static std::optional<standing_effect> wanted_effect(const state&, const std::string& pyramid);
};

} // namespace touchline::actors
