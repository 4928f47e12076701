#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/season_phrases.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/calendar.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/cups/tie_refusal.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/club_cards.hpp"
#include "actors/league/match_desk/desk_commands.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/fines/match_fines.hpp"
#include "actors/league/match_desk/later_scorers.hpp"
#include "actors/league/match_desk/live_logs.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "actors/league/match_desk/match_sides.hpp"
#include "actors/league/match_desk/named_players.hpp"
#include "actors/league/match_desk/referee_reports.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/scorers.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/header.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

using event = MatchDeskEvent;
using state = MatchDeskState;

constexpr int64_t hour_ms = 3'600'000;

/// Why nobody can say how a match ended, if so.
std::optional<phrase> check_due(const Fixture& x, const std::string& today) {
  if (x.has_score())
    return std::nullopt;
  if (x.state() == VOID)
    return phrase("report.match-void", "{match} is void, so you cannot report a result.",
                  {{"match", match_phrase(x)}});
  if (x.date().empty() && x.stage() > 0)
    return phrase(
      "report.tie-without-date",
      "{match} does not have a date yet. You can report the result once the league has set one.",
      {{"match", match_phrase(x)}});
  if (x.date().empty())
    return phrase(
      "report.match-postponed",
      "{match} is postponed. You can report the result once the league has given it a new date.",
      {{"match", match_phrase(x)}});
  if (x.state() == ABANDONED)
    return phrase("report.match-abandoned",
                  "{match} was abandoned. The league will decide what happens next.",
                  {{"match", match_phrase(x)}});
  if (x.date() > today)
    return phrase("report.match-in-future",
                  "{match} is not until {date, date}. Report the result after the match.",
                  {{"match", match_phrase(x)}, {"date", x.date()}});
  return std::nullopt;
}

std::optional<phrase> check_score(const Fixture& fixture, const Score& score,
                                  const google::protobuf::RepeatedPtrField<Goal>& goals) {
  if (score.home() > max_goals || score.away() > max_goals)
    return too_many_goals();
  if (score.award() != BY_GOALS)
    return phrase("report.walkover",
                  "Only the league can award a walkover. Enter the goals that were scored.");
  return check_scorers(fixture, score, goals);
}

/// The matches of a cup tie, as they would be if `reported` had this score.
std::vector<cups::tie_leg> legs_with(const state& now, const Fixture& reported,
                                     const Score& score) {
  std::vector<cups::tie_leg> legs;
  for (const auto& match : now.matches()) {
    const auto& x = match.fixture();
    if (x.stage() != reported.stage() || x.tie() != reported.tie() || is_superseded(x))
      continue;
    legs.resize(std::max<size_t>(legs.size(), x.leg()));
    auto& leg = legs[x.leg() - 1];
    leg.is_first_at_home = x.home() == reported.home();
    leg.is_void = is_void(x);
    if (x.number() == reported.number())
      leg.result = to_match_result(score);
    else if (x.has_score())
      leg.result = to_match_result(x.score());
  }
  return legs;
}

/// Tells a club at once about a score that the cup would refuse when both clubs have reported it.
std::optional<refusal> check_tie(const state& now, const Fixture& match, const Score& score) {
  if (match.tie() == 0 || std::cmp_greater(match.stage(), now.tie_rules_size()))
    return std::nullopt;
  const auto& rules = now.tie_rules(static_cast<int>(match.stage()) - 1);
  if (score.extra_time() && !rules.extra_time())
    return refusal{INVALID_ARGUMENT, extra_time_not_played(match_phrase(match))};
  const auto verdict = cups::judge_tie(to_tie_rules(rules), legs_with(now, match, score));
  if (verdict.problem == cups::tie_problem::none || verdict.problem_leg + 1 != match.leg())
    return std::nullopt;
  return refusal_of_tie(verdict.problem, match_phrase(match), score);
}

/// Dates a club's report. Repeating a score does not restart the time until it counts.
void date_report(const DeskMatch& match, bool away, const header& head, KeptReport& made) {
  const auto& before = away ? match.away() : match.home();
  const auto is_repeated = (away ? match.has_away() : match.has_home())
                           && is_same_score(before.report().score(), made.report().score());
  made.mutable_report()->set_reported_ms(is_repeated ? before.report().reported_ms()
                                                     : head.latest_ms());
  if (head.allows(4))
    made.set_doubt_ms(is_repeated ? before.doubt_ms() : head.latest_ms() - head.plausible_ms());
}

/// The report of a match that only one club has reported.
const KeptReport& only_report(const DeskMatch& match) {
  return match.has_home() ? match.home() : match.away();
}

/// Like `enough_ms`, by the earliest time at which the report may have been made.
int64_t earliest_enough_ms(const MatchDeskState& desk, const DeskMatch& match) {
  const auto due_ms = enough_ms(desk, match);
  return due_ms == 0 ? 0 : due_ms - only_report(match).doubt_ms();
}

/// The referee's scorers come first, then the team's own club's, the league's and the opponents'.
/// Scorers that were reported with another score are ignored.
google::protobuf::RepeatedPtrField<Goal> scorers_of(const DeskMatch& match, const Score& score) {
  google::protobuf::RepeatedPtrField<Goal> result;
  for (auto away : {false, true}) {
    if (const auto goals = prevailing_scorers(match, away, score)) {
      result.MergeFrom(*goals);
      continue;
    }
    const auto& team = away ? match.fixture().away() : match.fixture().home();
    for (const auto* x : {away ? &match.away() : &match.home(), &match.referee(),
                          away ? &match.home() : &match.away()}) {
      const auto& goals = x->report().goals();
      if (!is_same_score(x->report().score(), score)
          || std::ranges::count(goals, team, &Goal::team) == 0)
        continue;
      std::ranges::copy_if(goals, google::protobuf::RepeatedFieldBackInserter(&result),
                           [&team](auto& goal) { return goal.team() == team; });
      break;
    }
  }
  return result;
}

/// An award or an annulment does not say whether the match was played first.
bool has_taken_place(const Fixture& match, bool had_taken_place) {
  if (match.state() == ABANDONED || (match.has_score() && match.score().award() == BY_GOALS))
    return true;
  return had_taken_place && (match.has_score() || match.state() == VOID);
}

/// Line-ups and fines stay with their teams. A score that was reported the other way round is
/// dropped.
void reverse_sides(DeskMatch& match) {
  match.mutable_home_players()->Swap(match.mutable_away_players());
  match.mutable_home_exchanged()->Swap(match.mutable_away_exchanged());
  if (match.has_home_fine() || match.has_away_fine())
    match.mutable_home_fine()->Swap(match.mutable_away_fine());
  if (match.home_reported_for() != match.away_reported_for())
    std::swap(*match.mutable_home_reported_for(), *match.mutable_away_reported_for());
  match.clear_home();
  match.clear_away();
  match.clear_referee();
}

bool are_reports_agreed(const DeskMatch& match) {
  return match.has_referee()
         || (match.has_home() && match.has_away()
             && is_same_score(match.home().report().score(), match.away().report().score()));
}

} // namespace

tl::expected<const DeskMatch*, refusal> find_match(const state& now, uint32_t number) {
  if (number == 0)
    return refuse(INVALID_ARGUMENT, match_number_missing());
  if (number <= static_cast<uint32_t>(now.matches_size()))
    if (const auto& x = now.matches(static_cast<int>(number) - 1); x.fixture().state() != REMOVED)
      return &x;
  return refuse(NOT_FOUND, no_such_match(now.season(), number));
}

const DeskMatch& match_or_none(const state& now, uint32_t number) {
  return number >= 1 && number <= static_cast<uint32_t>(now.matches_size())
           ? now.matches(static_cast<int>(number) - 1)
           : DeskMatch::default_instance();
}

tl::expected<const DeskMatch*, refusal> find_match_of(const state& now, uint32_t number,
                                                      const std::string& team) {
  auto found = find_match(now, number);
  if (!found)
    return found;
  const auto& fixture = (*found)->fixture();
  if (fixture.home() != team && fixture.away() != team)
    return refuse(
      FORBIDDEN,
      phrase("report.not-own-match",
             "\"{team, team}\" are not playing in match {number}, which is {match}.",
             {{"team", excerpt(team)}, {"number", number}, {"match", match_phrase(fixture)}}));
  return found;
}

phrase not_appointed(const std::string& account, uint32_t number) {
  return phrase("sheet.not-appointed",
                "The account {account, api} has not been appointed to referee match {number}.",
                {{"account", excerpt(account)}, {"number", number}});
}

DeskRules default_rules(const state& now) {
  if (const auto* followed = followed_rules(now))
    return *followed;
  DeskRules result;
  result.set_one_report_hours(usual_one_report_hours);
  result.set_line_ups(false);
  result.set_cards(false);
  result.set_yellow_cards(usual_yellow_cards);
  result.set_red_card_matches(usual_red_card_matches);
  result.set_refuse_barred(false);
  result.set_registration(false);
  result.set_referees(false);
  return result;
}

DeskRules changed_rules(DeskRules rules, const DeskRules& changes) {
  if (changes.has_yellow_card_fine())
    rules.clear_yellow_card_fine();
  if (changes.has_red_card_fine())
    rules.clear_red_card_fine();
  if (changes.has_walkover_fine())
    rules.clear_walkover_fine();
  if (changes.has_late_result_fine())
    rules.clear_late_result_fine();
  if (changes.has_age_limits())
    rules.clear_age_limits();
  if (changes.has_yellow_card_steps())
    rules.clear_yellow_card_steps();
  if (changes.has_yellow_card_reset())
    rules.clear_yellow_card_reset();
  rules.MergeFrom(changes);
  if (rules.yellow_card_reset().round().empty())
    rules.clear_yellow_card_reset();
  if (!limits_age(rules.age_limits()))
    rules.clear_age_limits();
  return rules;
}

DeskRules rules_of(const state& now) {
  return changed_rules(default_rules(now), now.rules());
}

bool is_in_question(const DeskMatch& match) {
  return match.has_home() || match.has_away() || match.has_referee();
}

const KeptReport& leading_report(const DeskMatch& match) {
  return match.has_referee() ? match.referee() : only_report(match);
}

int64_t enough_ms(const state& now, const DeskMatch& match) {
  const auto hours = rules_of(now).one_report_hours();
  if (hours == 0 || match.has_home() == match.has_away() || match.settling()
      || match.fixture().has_score() || !match.problem().empty())
    return 0;
  return only_report(match).report().reported_ms() + hours * hour_ms;
}

ReportedMatch as_told(const state& now, const DeskMatch& match) {
  ReportedMatch result;
  result.set_number(match.fixture().number());
  if (match.has_home())
    *result.mutable_home() = match.home().report();
  if (match.has_away())
    *result.mutable_away() = match.away().report();
  if (match.has_referee())
    *result.mutable_referee() = match.referee().report();
  result.set_problem(match.problem());
  result.set_phrase(match.phrase());
  result.set_enough_ms(enough_ms(now, match));
  if (!match.problem().empty())
    result.set_state(NOT_RECORDED);
  else if (match.settling())
    result.set_state(SETTLED);
  else if (match.fixture().has_score())
    result.set_state(is_in_question(match) ? RESULT_DISPUTED : SETTLED);
  else if (match.has_home() && match.has_away())
    result.set_state(REPORTS_DIFFER);
  else if (is_in_question(match))
    result.set_state(ONE_REPORT);
  return result;
}

void settle(const DeskMatch& match, const state& now, decision<event>& result) {
  const auto& said = leading_report(match);
  ResultSettle message;
  message.set_league(now.league());
  message.set_season(now.season());
  message.set_number(match.fixture().number());
  message.set_revision(match.fixture().revision());
  *message.mutable_score() = said.report().score();
  *message.mutable_goals() = scorers_of(match, said.report().score());
  result.send(std::move(message));
  event fact;
  fact.set_settling(match.fixture().number());
  result.record(std::move(fact));
}

void settle_if_agreed(const DeskMatch& match, const state& now, decision<event>& result) {
  if (match.settling() || match.fixture().has_score() || !match.problem().empty())
    return;
  if (are_reports_agreed(match))
    settle(match, now, result);
}

bool would_repeat_result(const state& now, const DeskMatch& match, const Score& undone,
                         int64_t time_ms) {
  const auto due_ms = enough_ms(now, match);
  return (are_reports_agreed(match) || (due_ms != 0 && due_ms <= time_ms))
         && is_same_score(leading_report(match).report().score(), undone);
}

void apply_report(const event::Reported& fact, DeskMatch& match) {
  match.clear_problem();
  match.clear_phrase();
  remember_scorers(fact, match);
  if (!fact.date().empty() && (fact.referee() || !fact.away()))
    match.set_home_reported_for(fact.date());
  if (!fact.date().empty() && (fact.referee() || fact.away()))
    match.set_away_reported_for(fact.date());
  auto& side = *(fact.referee() ? match.mutable_referee()
                 : fact.away()  ? match.mutable_away()
                                : match.mutable_home());
  side = fact.report();
  drop_reported_live_logs(match);
  update_remembered_scorers(match);
  if (!match.fixture().has_score()
      || !is_same_score(match.fixture().score(), side.report().score()))
    return;
  if (fact.referee())
    match.clear_referee();
  else if (fact.away())
    match.clear_away();
  else
    match.clear_home();
}

void apply_fixture(const Fixture& now, bool keeps_live_logs, DeskMatch& match) {
  const auto before = match.fixture();
  const auto was_settling = match.settling();
  auto holds = [&](const KeptReport& x) {
    // What somebody said against the result that was on its way, or that is there already.
    if (now.has_score())
      return !is_same_score(now.score(), x.report().score())
             && (before.has_score() ? is_same_score(before.score(), now.score())
                                    : was_settling && x.disputes());
    return !before.has_score() && now.state() == before.state() && !now.date().empty()
           && now.date()
                <= (x.date().empty() ? latest_day(x.report().reported_ms(), {}) : x.date());
  };
  if (now.home() == before.away() && now.away() == before.home())
    reverse_sides(match);
  *match.mutable_fixture() = now;
  update_live_logs(before, keeps_live_logs, match);
  if (now.has_score() || now.date() != before.date()) {
    match.clear_home_exchanged();
    match.clear_away_exchanged();
  }
  if (!has_any_result(now))
    match.clear_result_note();
  if (now.stage() > 0)
    match.set_took_place(has_taken_place(now, match.took_place()));
  match.clear_settling();
  match.clear_problem();
  match.clear_phrase();
  if (match.has_home() && !holds(match.home()))
    match.clear_home();
  if (match.has_away() && !holds(match.away()))
    match.clear_away();
  if (match.has_referee() && !holds(match.referee()))
    match.clear_referee();
  update_remembered_scorers(match);
  if (now.date() != before.date() || now.time() != before.time())
    match.clear_declined_by();
  // Who can come on one day may not be free on another.
  if (match.appointment().state() == ACCEPTED
      && (now.date() != before.date() || now.time() != before.time()
          || (now.home() == before.away() && now.away() == before.home())))
    match.mutable_appointment()->set_state(APPOINTED);
}

std::optional<refusal> check_said(const MatchDeskState& now, const Fixture& fixture,
                                  const Score& score,
                                  const google::protobuf::RepeatedPtrField<Goal>& goals,
                                  int64_t time_ms) {
  if (auto wrong = check_due(fixture, latest_day(time_ms, now.time_zone())))
    return refusal{CONFLICT, *wrong};
  if (auto wrong = check_shoot_out(fixture, score, now.shootouts(), {}))
    return refusal{INVALID_ARGUMENT, *wrong};
  if (auto wrong = check_score(fixture, score, goals))
    return refusal{INVALID_ARGUMENT, *wrong};
  return check_tie(now, fixture, score);
}

KeptReport kept_report(const MatchDeskState& desk, const DeskMatch& match, const Score& score,
                       const google::protobuf::RepeatedPtrField<Goal>& goals, const header& head) {
  KeptReport result;
  result.set_disputes(match.fixture().has_score() || match.settling());
  *result.mutable_flow() = flow_after(head);
  if (!desk.time_zone().empty())
    result.set_date(latest_day(head.time_ms, desk.time_zone()));
  auto& report = *result.mutable_report();
  *report.mutable_score() = score;
  // Nodes of revision 2 would refuse the result because of a goal without a name.
  std::ranges::copy_if(
    goals, google::protobuf::RepeatedFieldBackInserter(report.mutable_goals()),
    [&head](const Goal& x) { return head.allows(3) || !is_unnamed_own_goal(x); });
  report.set_reported_ms(head.time_ms);
  return result;
}

void add_report(event::Reported made, state& next, decision<event>& result) {
  const auto place = static_cast<int>(made.number()) - 1;
  auto& fact = result.events.emplace_back();
  *fact.mutable_reported() = std::move(made);
  match_desk::apply(next, fact);
  const auto before = result.events.size();
  settle_if_agreed(next.matches(place), next, result);
  if (result.events.size() > before)
    match_desk::apply(next, result.events.back());
}

decided<event> match_desk::decide(const state& now, const ResultReport& message,
                                  const header& head) {
  if (!now.known())
    return wait_for_season(now, message, head);
  if (!message.cards().empty() && !rules_of(now).cards() && awaits_division_settings(now))
    return wait_for_season(now, message, head);
  auto found = find_match_of(now, message.number(), message.team());
  if (!found)
    return tl::unexpected{found.error()};
  const auto& match = **found;
  const auto& fixture = match.fixture();
  if ((!message.cards().empty() || message.without_cards()) && needs_mergers(now, match, head))
    return wait_for_whole_season(now, waiting_command(number_of<ResultReport>, message, head));
  if (!message.has_score())
    return refuse(INVALID_ARGUMENT,
                  phrase("report.score-missing", "Enter the score for both teams."));
  if (auto wrong = check_said(now, fixture, message.score(), message.goals(), head.time_ms))
    return tl::unexpected{*wrong};
  if (auto wrong = check_decision(message.note(), {}))
    return refuse(INVALID_ARGUMENT, *wrong);
  event::Reported made;
  made.set_number(message.number());
  made.set_away(fixture.away() == message.team());
  *made.mutable_report() = kept_report(now, match, message.score(), message.goals(), head);
  if (!message.note().empty())
    made.mutable_report()->mutable_report()->set_note(message.note());
  date_report(match, made.away(), head, *made.mutable_report());
  if (head.allows(4))
    *made.mutable_teams() = teams_with_scorers(message);
  if (head.allows(5))
    made.set_date(fixture.date());
  decision<event> result;
  if (auto wrong = take_club_cards(now, match, message, head, result))
    return tl::unexpected{*wrong};
  if (auto asked = ask_about_players(now, message, head))
    return std::move(*asked);
  auto next = now;
  add_report(std::move(made), next, result);
  const auto& reported = next.matches(static_cast<int>(message.number()) - 1);
  send_later_scorers(match, reported, message, head, result);
  auto reply = as_told(next, reported);
  if (auto difference = scorer_difference(reported, fixture.away() == message.team()))
    *reply.mutable_scorer_difference() = std::move(*difference);
  return std::move(result.answer_with(reply));
}

decided<event> match_desk::decide(const state& now, const ReportDrop& message, const header& head) {
  if (!now.known())
    return wait_for_season(now, message, head);
  auto found = find_match(now, message.number());
  if (!found)
    return tl::unexpected{found.error()};
  decision<event> result;
  if (is_in_question(**found) || !(*found)->problem().empty()) {
    event fact;
    fact.set_dropped(message.number());
    result.record(std::move(fact));
  }
  auto next = now;
  for (auto& fact : result.events)
    apply(next, fact);
  return std::move(
    result.answer_with(as_told(next, next.matches(static_cast<int>(message.number()) - 1))));
}

decided<event> match_desk::decide(const state& now, const deadline_passed& message,
                                  const header& head) {
  decision<event> result;
  if (const auto due = settings_deadline_ms(now); due != 0 && due <= message.deadline_ms) {
    end_wait_for_settings(now, head, true, result);
    return result;
  }
  for (auto& match : now.matches()) {
    const auto due = earliest_enough_ms(now, match);
    if (due == 0 || due > message.deadline_ms)
      continue;
    const auto& report = only_report(match);
    const auto latest_due_ms = due + report.doubt_ms();
    const auto is_over_at = [&](int64_t time_ms) {
      return is_due_or_misdated(latest_due_ms, time_ms,
                                latest_due_ms - report.report().reported_ms());
    };
    if (report.doubt_ms() != 0 && !(is_over_at(head.plausible_ms()) && is_over_at(head.time_ms))) {
      result.events.emplace_back().set_report_time_confirmed(match.fixture().number());
      continue;
    }
    const auto sent = result.messages.size();
    settle(match, now, result);
    result.continue_flow(report.flow(), sent);
  }
  fine_for_late_results(now, message.deadline_ms, head, result);
  return result;
}

int64_t match_desk::deadline_ms(const state& now) {
  auto first = settings_deadline_ms(now);
  for (auto& match : now.matches())
    for (const auto due : {earliest_enough_ms(now, match), match.tariff().result_due_ms()})
      if (due != 0 && (first == 0 || due < first))
        first = due;
  return first;
}

} // namespace touchline::actors
