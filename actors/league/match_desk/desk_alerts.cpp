#include "actors/league/match_desk/desk_alerts.hpp"

#include "actors/league/mail_alerts.hpp"
#include "actors/league/match_copies.hpp"
#include "actors/league/match_desk/carried/carried_suspensions.hpp"
#include "actors/league/match_desk/carried/suspension_parts.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/referee_reports.hpp"
#include "actors/league/match_desk/suspensions.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

/// How long before an unconfirmed score counts the other club is reminded. If the league's wait is
/// shorter than twice this, the reminder comes halfway through it.
constexpr int64_t score_reminder_lead_ms = int64_t{24} * 60 * 60'000;

/// Empty if nobody is appointed, or they have declined.
std::string active_referee(const DeskMatch& match) {
  return match.appointment().state() == REFUSED ? std::string{} : match.appointment().account();
}

void alert_about_referee(const DeskMatch& before, const DeskMatch& after, mail_alerts& alerts) {
  const auto former = active_referee(before);
  const auto present = active_referee(after);
  const auto number = after.fixture().number();
  if (!present.empty() && present != former)
    alerts.to_account(present, MailItem::APPOINTMENT_CHANGED, number);
  if (former.empty() || after.fixture().has_score())
    return;
  if (present.empty() && after.appointment().account() == former)
    alerts.to_administrators(MailItem::APPOINTMENT_DECLINED, number);
  else if (present != former || !has_same_arrangement(before.fixture(), after.fixture()))
    *alerts.to_account(former, MailItem::APPOINTMENT_CHANGED, number).mutable_before()
      = arrangement_of(before.fixture());
}

/// Naming scorers, or reporting the same score again, is nothing new to the others.
bool has_same_claims(const ReportedMatch& a, const ReportedMatch& b) {
  return a.state() == b.state() && a.enough_ms() == b.enough_ms() && a.has_home() == b.has_home()
         && a.has_away() == b.has_away() && a.has_referee() == b.has_referee()
         && is_same_score(a.home().score(), b.home().score())
         && is_same_score(a.away().score(), b.away().score())
         && is_same_score(a.referee().score(), b.referee().score());
}

void alert_about_unconfirmed(const Fixture& match, const ReportedMatch& reports, int64_t time_ms,
                             mail_alerts& alerts) {
  const auto& silent = reports.has_home() ? match.away() : match.home();
  const auto counts_ms = reports.enough_ms();
  alerts.to_team(silent, MailItem::SCORE_UNCONFIRMED, match.number());
  const auto reported_ms = (reports.has_home() ? reports.home() : reports.away()).reported_ms();
  const auto remind_ms
    = counts_ms - std::min(score_reminder_lead_ms, (counts_ms - reported_ms) / 2);
  if (counts_ms == 0 || remind_ms <= time_ms)
    return;
  auto& reminder = alerts.to_team(silent, MailItem::SCORE_REMINDER, match.number());
  reminder.set_counts_ms(counts_ms);
  reminder.set_queue_ms(remind_ms);
}

void alert_about_reports(const Fixture& match, const ReportedMatch& before,
                         const ReportedMatch& after, int64_t time_ms, mail_alerts& alerts) {
  if (has_same_claims(before, after))
    return;
  if (after.state() == ONE_REPORT && !after.has_referee())
    alert_about_unconfirmed(match, after, time_ms, alerts);
  const auto is_disputed = after.state() == REPORTS_DIFFER || after.state() == RESULT_DISPUTED;
  if (is_disputed || after.state() == NOT_RECORDED)
    alerts.to_administrators(MailItem::SCORE_DISPUTED, match.number());
  if (is_disputed)
    for (const auto* team : {&match.home(), &match.away()})
      alerts.to_team(*team, MailItem::SCORE_DISPUTED, match.number());
}

/// Tells a referee that their score is disputed, and later what the league has decided.
void alert_about_referee_score(const DeskMatch& before, const DeskMatch& after, const header& head,
                               mail_alerts& alerts) {
  const auto referee = active_referee(after);
  const auto present = referee_score(after, referee);
  if (!present)
    return;
  const auto earlier = referee_score(before, referee).value_or(RefereeScore{});
  if (earlier.outcome() == present->outcome() && is_same_score(earlier.score(), present->score())
      && has_same_score(before.fixture(), after.fixture()))
    return;
  const auto is_decided
    = present->outcome() == RefereeScore::UPHELD || present->outcome() == RefereeScore::OVERRULED;
  if (present->outcome() == RefereeScore::DISPUTED)
    alerts.to_account(referee, MailItem::SCORE_DISPUTED, present->number());
  else if (is_decided && head.allows(4))
    alerts.to_account(referee, MailItem::SCORE_DECIDED, present->number());
}

void alert_about_matches(const MatchDeskState& before, const MatchDeskState& after,
                         const header& head, mail_alerts& alerts) {
  for (int i = 0; i < after.matches_size(); ++i) {
    const auto& was = i < before.matches_size() ? before.matches(i) : DeskMatch::default_instance();
    const auto& match = after.matches(i);
    alert_about_referee(was, match, alerts);
    alert_about_referee_score(was, match, head, alerts);
    if (is_in_question(match))
      alert_about_reports(match.fixture(), as_told(before, was), as_told(after, match),
                          head.time_ms, alerts);
    if (match.sheet().unread() && match.sheet().text() != was.sheet().text())
      alerts.to_administrators(MailItem::REFEREE_NOTE, match.fixture().number());
  }
}

/// Tells a team about each suspension that it has to serve and did not before. A suspension from
/// another competition is announced by that competition's desk.
void alert_about_suspensions(const MatchDeskState& before, const MatchDeskState& after,
                             MailItem::Topic topic, mail_alerts& alerts) {
  const discipline earlier{before};
  const discipline present{after};
  for (const auto& ban : present.bans()) {
    const auto& x = ban.suspension;
    const auto is_same = [&x](const discipline::ban& other) {
      const auto& y = other.suspension;
      if (!y.league().empty() || x.team() != y.team() || player_id(x) != player_id(y))
        return false;
      // A carried suspension becomes shorter when a match of the earlier season serves it.
      return have_common_origin(x, y)
               ? x.matches() <= y.matches()
               : x.number() == y.number() && x.date() == y.date() && x.matches() == y.matches();
    };
    if (!x.league().empty() || x.left() == 0 || x.team_left()
        || std::ranges::any_of(earlier.bans(), is_same)
        || (topic == MailItem::SUSPENDED_SIGNING && ban.moves.empty()))
      continue;
    auto& item = alerts.to_team(x.team(), topic, x.number());
    item.set_player(x.player());
    item.set_date(x.date());
  }
}

void alert_about_reply(const MatchDeskState& desk, const Consent& reply, mail_alerts& alerts) {
  const auto asked = std::ranges::find(desk.requests(), reply.request(), &FixtureRequest::request);
  if (asked == desk.requests().end())
    return;
  alerts.to_administrators(MailItem::REQUEST_OPEN, asked->number()).set_request(reply.request());
  alerts.to_team(asked->team(), MailItem::REQUEST_OPEN, asked->number())
    .set_request(reply.request());
}

/// Opponents who have replied are waiting for the decision. An approval reaches them as a fixture
/// change.
void alert_about_declined_requests(const MatchDeskState& before, const MatchDeskState& after,
                                   mail_alerts& alerts) {
  for (const auto& reply : before.consents())
    for (const auto& asked : after.requests())
      if (asked.request() == reply.request() && asked.state() == DECLINED)
        alerts.to_team(reply.team(), MailItem::REQUEST_ANSWERED, asked.number())
          .set_request(asked.request());
}

} // namespace

bool may_need_alert(const MatchDeskEvent& x) {
  return x.has_told() || x.has_reported() || x.has_consented() || x.has_ruled() || x.has_sheet()
         || x.has_appointed() || x.has_suspended() || x.has_registered() || x.has_shared()
         || x.has_dropped() || x.has_people_linked() || x.has_carried();
}

void send_desk_alerts(const MatchDeskState& before, const MatchDeskState& after, const header& head,
                      decision<MatchDeskEvent>& made) {
  if (!after.known() || std::ranges::none_of(made.events, may_need_alert))
    return;
  mail_alerts alerts{after.league(), after.season()};
  alert_about_matches(before, after, head, alerts);
  alert_about_declined_requests(before, after, alerts);
  std::set<std::string> registering;
  for (const auto& x : made.events) {
    if (x.has_consented())
      alert_about_reply(after, x.consented(), alerts);
    if (x.has_registered() && x.registered().state() == WANTED
        && registering.insert(x.registered().team()).second)
      alerts.to_administrators(MailItem::REGISTRATIONS_PENDING).set_team(x.registered().team());
  }
  if (std::ranges::any_of(
        made.events, [](auto& x) { return x.has_sheet() || x.has_suspended() || x.has_carried(); }))
    alert_about_suspensions(before, after, MailItem::SUSPENSION, alerts);
  // A suspension moves to another division only when that division has shared its matches.
  else if (head.allows(4) && !after.people().moves().empty()
           && std::ranges::any_of(made.events,
                                  [](auto& x) { return x.has_people_linked() || x.has_shared(); }))
    alert_about_suspensions(before, after, MailItem::SUSPENDED_SIGNING, alerts);
  alerts.send(head, made);
}

} // namespace touchline::actors
