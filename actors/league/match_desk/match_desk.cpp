#include "actors/league/match_desk/match_desk.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/calendar.hpp"
#include "actors/league/closure_times.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/match_desk/age_checks.hpp"
#include "actors/league/match_desk/carried/carried_suspensions.hpp"
#include "actors/league/match_desk/carried/suspension_parts.hpp"
#include "actors/league/match_desk/desk_alerts.hpp"
#include "actors/league/match_desk/desk_commands.hpp"
#include "actors/league/match_desk/desk_line_ups.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "actors/league/match_desk/desk_reports.hpp"
#include "actors/league/match_desk/desk_undo.hpp"
#include "actors/league/match_desk/displaced_notes.hpp"
#include "actors/league/match_desk/eligibility.hpp"
#include "actors/league/match_desk/ended_exemptions.hpp"
#include "actors/league/match_desk/fair_play.hpp"
#include "actors/league/match_desk/fines/match_fines.hpp"
#include "actors/league/match_desk/fines/tariff.hpp"
#include "actors/league/match_desk/later_scorers.hpp"
#include "actors/league/match_desk/line_up_exchange.hpp"
#include "actors/league/match_desk/live_logs.hpp"
#include "actors/league/match_desk/next_season.hpp"
#include "actors/league/match_desk/referee_reports.hpp"
#include "actors/league/match_desk/registrations.hpp"
#include "actors/league/match_desk/served_matches.hpp"
#include "actors/league/match_desk/yellow_cards.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/people/person_index.hpp"
#include "actors/league/revisions.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/team_manager/squad_rules.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/event_checks.hpp"
#include "messages/runtime/person_matcher.hpp"
#include "messages/runtime/text.hpp"

#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

using event = MatchDeskEvent;
using state = MatchDeskState;

static_assert(max_carried_matches <= max_suspended_matches);

std::optional<phrase> check_word(const std::string& reason) {
  auto length = count_code_points(reason);
  if (length && *length <= max_reason_code_points)
    return std::nullopt;
  return reason_too_long();
}

bool plays_in(const Fixture& x, const std::string& team) {
  return x.home() == team || x.away() == team;
}

const FixtureRequest* find_request(const state& now, uint32_t number) {
  auto at = std::ranges::find(now.requests(), number, &FixtureRequest::request);
  return at == now.requests().end() ? nullptr : &*at;
}

/// Why a club has no word on a request, if so.
std::optional<refusal> check_consent(const state& now, const FixtureConsent& message) {
  const auto* request = find_request(now, message.request());
  if (!request)
    return refusal{NOT_FOUND, no_such_request(now.season(), message.request())};
  auto match = find_match(now, request->number());
  if (!match)
    return match.error();
  const auto& fixture = (*match)->fixture();
  if (!plays_in(fixture, message.team()) || request->team() == message.team())
    return refusal{
      CONFLICT,
      phrase(
        "request.not-the-opponent",
        "Only the opponents, {opponents, team}, can reply to this request, not \"{team, team}\".",
        {{"opponents", fixture.home() == request->team() ? fixture.away() : fixture.home()},
         {"team", excerpt(message.team())}})};
  if (request->state() != OPEN)
    return refusal{CONFLICT, phrase("request.already-answered",
                                    "The league has already answered request {request}.",
                                    {{"request", message.request()}})};
  if (auto wrong = check_word(message.reason()))
    return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

std::optional<phrase> check_closed(const ClosedDays& x) {
  const auto is_from_wrong = !parse_date(x.from());
  if (is_from_wrong || (!x.to().empty() && !parse_date(x.to())))
    return not_a_date(is_from_wrong ? x.from() : x.to());
  if (!x.to().empty() && x.to() < x.from())
    return dates_reversed(x.from(), x.to());
  if (auto wrong = check_closure_times(x.times(), x.from(), x.to()))
    return wrong;
  if (auto wrong
      = x.pitch().empty() ? std::nullopt : check_name(field_names::pitch_name, x.pitch()))
    return wrong;
  return check_word(x.reason());
}

std::optional<phrase> check_closed(const GroundClose& message) {
  if (message.days_size() > max_closed_times)
    return phrase("calendar.too-many-closures",
                  "A ground can have at most {most} closed dates or periods.",
                  {{"most", max_closed_times}});
  for (auto& x : message.days())
    if (auto wrong = check_closed(x))
      return wrong;
  return std::nullopt;
}

void take_news(const DeskNews& x, bool keeps_live_logs, state& now) {
  now.set_league(x.league());
  now.set_season(x.season());
  now.clear_waiting();
  if (x.number() > 0) {
    auto& match = *now.mutable_matches(static_cast<int>(x.number()) - 1);
    match.clear_settling();
    match.set_problem(x.text());
    match.set_phrase(x.phrase());
    return;
  }
  if (x.code() != OK) {
    now.clear_asked();
    now.clear_known();
    now.clear_matches();
    now.clear_requests();
    now.clear_consents();
    now.clear_shootouts();
    now.clear_fair_play();
    now.clear_tie_rules();
    now.clear_rounds();
    now.clear_departed();
    return;
  }
  now.set_known(true);
  now.set_time_zone(x.time_zone());
  // An earlier release did not tell the matches' rounds, so a desk from then needs all matches
  // again.
  if (x.has_rounds() && (now.has_rounds() || x.fixtures_size() >= now.matches_size()))
    *now.mutable_rounds() = x.rounds();
  if (x.has_shootouts())
    now.set_shootouts(x.shootouts());
  if (x.has_fair_play())
    now.set_fair_play(x.fair_play());
  if (!x.tie_rules().empty())
    *now.mutable_tie_rules() = x.tie_rules();
  // Well above the fixtures and play-offs of the largest season.
  constexpr size_t max_match_number = 65'536;
  for (auto& fixture : x.fixtures()) {
    while (now.matches_size() < size_in_event(fixture.number(), max_match_number))
      now.add_matches();
    apply_ruled_fixture(fixture, x.ruling(), keeps_live_logs,
                        *now.mutable_matches(static_cast<int>(fixture.number()) - 1));
  }
  if (!x.next_season().empty())
    now.set_next_season(x.next_season());
  if (x.has_handover()) {
    *now.mutable_handover() = x.handover();
    now.set_next_season(x.handover().next_season());
  }
  if (x.has_departed())
    *now.mutable_departed() = x.departed();
  if (x.requests().empty())
    return;
  auto& words = *now.mutable_consents();
  // An undo can open a request again that a ruling has granted.
  auto is_over = [&](const Consent& word) {
    const auto is = std::ranges::find(x.requests(), word.request(), &FixtureRequest::request);
    const auto* was = find_request(now, word.request());
    return is == x.requests().end() || is->state() == DECLINED
           || (is->state() == GRANTED && !x.has_ruling() && was && was->state() == OPEN);
  };
  words.erase(std::remove_if(words.begin(), words.end(), is_over), words.end());
  *now.mutable_requests() = x.requests();
}

/// A ground that is open on all days is not kept.
void take_closed(const ClosedGround& x, state& now) {
  auto& all = *now.mutable_closed();
  auto is_same = [&x](const ClosedGround& other) { return other.team() == x.team(); };
  all.erase(std::remove_if(all.begin(), all.end(), is_same), all.end());
  if (!x.days().empty())
    *all.Add() = x;
}

void take_consent(const Consent& x, state& now) {
  auto& all = *now.mutable_consents();
  if (auto at = std::ranges::find(all, x.request(), &Consent::request); at != all.end())
    *at = x;
  else
    *all.Add() = x;
}

/// A cup stores only the settings that differ from its division's, so that it follows the others.
DeskRules rules_to_store(const state& now, DeskRules rules) {
  if (!own_cup(now)) {
    if (rules.yellow_card_steps().steps().empty())
      rules.clear_yellow_card_steps();
    return rules;
  }
  auto followed = default_rules(now);
  // The comparison takes an absent field for 0, which is not this one's default.
  if (!followed.has_late_result_days())
    followed.set_late_result_days(default_late_result_days);
  const auto* fields = DeskRules::descriptor();
  google::protobuf::util::MessageDifferencer differencer;
  differencer.set_message_field_comparison(google::protobuf::util::MessageDifferencer::EQUIVALENT);
  for (int i = 0; i < fields->field_count(); ++i)
    if (const auto* field = fields->field(i);
        differencer.CompareWithFields(rules, followed, {field}, {field}))
      DeskRules::GetReflection()->ClearField(&rules, field);
  return rules;
}

/// An undo sets a default explicitly, which must read the same as one that was never set.
DeskRules with_all_defaults(DeskRules rules) {
  rules.set_suspension_scope(rules.suspension_scope());
  rules.set_conceded_walkovers_serve(rules.conceded_walkovers_serve());
  rules.set_propose_fines(rules.propose_fines());
  if (!rules.has_late_result_days())
    rules.set_late_result_days(default_late_result_days);
  const auto is_unset = [](const Money& fine) { return fine.ByteSizeLong() == 0; };
  if (is_unset(rules.yellow_card_fine()))
    rules.clear_yellow_card_fine();
  if (is_unset(rules.red_card_fine()))
    rules.clear_red_card_fine();
  if (is_unset(rules.walkover_fine()))
    rules.clear_walkover_fine();
  if (is_unset(rules.late_result_fine()))
    rules.clear_late_result_fine();
  if (rules.yellow_card_steps().steps().empty())
    rules.clear_yellow_card_steps();
  return rules;
}

/// What is wrong with the steps, if anything.
std::optional<phrase> check_yellow_card_steps(const YellowCardSteps& steps) {
  if (steps.steps_size() > max_yellow_card_steps)
    return phrase("sheet.too-many-yellow-card-steps",
                  "Suspensions for yellow cards can have at most {most} steps.",
                  {{"most", max_yellow_card_steps}});
  uint32_t earlier = 0;
  for (const auto& x : steps.steps()) {
    if (x.cards() <= earlier)
      return phrase("sheet.yellow-card-steps-order",
                    "Each step needs more yellow cards than the one before it, such as 5, 10 and "
                    "15. The first needs at least 1.");
    if (x.matches() < 1 || x.matches() > max_suspended_matches)
      return phrase("sheet.yellow-card-step-length",
                    "The suspension for {cards, plural, one {# yellow card} other {# yellow "
                    "cards}} must last between 1 and {most} matches.",
                    {{"cards", x.cards()}, {"most", max_suspended_matches}});
    earlier = x.cards();
  }
  return std::nullopt;
}

std::optional<phrase> check_rules(const DeskRules& rules) {
  if (rules.one_report_hours() > max_one_report_hours)
    return phrase("report.wait-too-long",
                  "The wait for the second club's report can be at most {most} hours. Enter 0 to "
                  "always require both reports.",
                  {{"most", max_one_report_hours}});
  if (!SuspensionScope_IsValid(rules.suspension_scope()))
    return phrase("sheet.unknown-suspension-scope",
                  "Choose which competitions suspensions apply to.");
  if (auto wrong = check_tariff(rules))
    return wrong;
  if (auto wrong = check_yellow_card_steps(rules.yellow_card_steps()))
    return wrong;
  return check_age_limits(rules.age_limits());
}

/// The date of the season's first match, or `otherwise` if no match has a date.
std::string first_match_date(const state& now, const std::string& otherwise) {
  std::string first;
  for (const auto& match : now.matches())
    if (const auto& date = match.fixture().date(); !date.empty() && (first.empty() || date < first))
      first = date;
  return first.empty() ? otherwise : first;
}

/// A team's live log, and its opponents' line-up once they are exchanged. Why a player is
/// ineligible is private to their own club.
void add_match_day(const state& now, const eligibility& judge, const DeskMatch& match,
                   const std::string& team, int64_t time_ms, Desk& reply) {
  if (team.empty())
    return;
  if (auto log = live_log_of(match, team); !log.entries().empty())
    *reply.add_live_logs() = std::move(log);
  if (!are_line_ups_exchanged(now, match, time_ms))
    return;
  auto& theirs = *reply.add_opponent_line_ups();
  theirs = judge.line_up(match, match.fixture().home() == team);
  for (auto& x : *theirs.mutable_players()) {
    x.clear_barred();
    x.clear_phrase();
    x.clear_age();
  }
}

/// What leagues keep besides results, if they want to. Players are the business of their club, and
/// what a referee writes is that of the league.
void add_sheets(const state& now, const std::string& team, int64_t time_ms, Desk& reply) {
  const eligibility judge{now};
  for (auto& x : judge.suspensions().running(team))
    *reply.add_suspensions() = std::move(x);
  for (const auto& [player, tied] : judge.cup_tied())
    if (tied.team() != team)
      *reply.add_cup_tied() = tied;
  for (auto& match : now.matches()) {
    if (!team.empty() && !plays_in(match.fixture(), team))
      continue;
    add_match_day(now, judge, match, team, time_ms, reply);
    if (!match.appointment().account().empty())
      *reply.add_appointments() = match.appointment();
    if (team.empty())
      for (const auto& account : match.declined_by()) {
        auto& declined = *reply.add_declined();
        declined.set_number(match.fixture().number());
        declined.set_account(account);
        declined.set_state(REFUSED);
      }
    if (match.has_sheet()) {
      *reply.add_sheets() = match.sheet();
      if (!team.empty()) {
        reply.mutable_sheets()->rbegin()->clear_text();
        reply.mutable_sheets()->rbegin()->clear_unread();
      } else if (match.sheet().text() == struck_text) {
        // An erasure has left nothing to read.
        reply.mutable_sheets()->rbegin()->clear_unread();
      }
    }
    for (auto away : {false, true}) {
      auto line_up = judge.line_up(match, away);
      const auto is_wanted
        = team.empty()
            ? std::ranges::any_of(line_up.players(), [](auto& x) { return !x.barred().empty(); })
            : line_up.team() == team && !line_up.players().empty();
      if (is_wanted)
        *reply.add_line_ups() = std::move(line_up);
      if (auto x = scorer_difference(match, away); x && (team.empty() || x->team() == team))
        *reply.add_scorer_differences() = std::move(*x);
    }
  }
  for (auto& x : team.empty() ? undecided_registrations(now) : shown_registrations(now, team))
    *reply.add_registrations() = std::move(x);
  if (!team.empty())
    *reply.mutable_ages() = team_ages{now, team}.players();
}

void drop_reports(DeskMatch& match) {
  match.clear_home();
  match.clear_away();
  match.clear_referee();
  match.clear_problem();
  match.clear_phrase();
  update_remembered_scorers(match);
}

void take_appointment(const Appointment& x, DeskMatch& match) {
  if (x.account() != match.appointment().account() || x.state() == REFUSED)
    drop_live_log({}, match);
  *match.mutable_appointment() = x;
  auto& declined = *match.mutable_declined_by();
  if (x.state() == ACCEPTED)
    declined.erase(std::remove(declined.begin(), declined.end(), x.account()), declined.end());
}

void take_declined(const std::string& account, DeskMatch& match) {
  match.add_declined_by(account);
  if (auto& all = *match.mutable_declined_by(); all.size() > max_declined_referees)
    all.erase(all.begin());
}

/// Takes the place of what was decided about the same player and the same match before.
void take_suspension(const Suspension& x, state& now) {
  auto& all = *now.mutable_suspensions();
  auto is_same = [&x](const Suspension& other) {
    if (!x.carried_from().empty() || !other.carried_from().empty())
      return have_common_origin(other, x) && are_for_same_player(other, x);
    return other.team() == x.team() && other.player() == x.player() && other.name() == x.name()
           && other.number() == x.number();
  };
  all.erase(std::remove_if(all.begin(), all.end(), is_same), all.end());
  if (x.carried_from().empty() ? x.matches() > 0 || x.number() > 0 : !x.date().empty())
    *all.Add() = x;
}

void take_registration(const Registration& x, state& now) {
  auto at = std::ranges::find_if(*now.mutable_registrations(), [&x](const Registration& other) {
    return other.team() == x.team() && other.player() == x.player();
  });
  if (at == now.mutable_registrations()->end())
    *now.add_registrations() = x;
  else
    *at = x;
}

/// Records what suspensions need to know about new results. `next` is the state after the news.
void note_results(const state& before, const DeskNews& news, const header& head, state& next,
                  decision<event>& result) {
  for (const auto& fixture : news.fixtures()) {
    if (reinstates_result(news.ruling(), match_or_none(before, fixture.number()), fixture))
      continue;
    const auto& terms = terms_for_match(news.ruling(), fixture.number());
    if (auto note = note_for_result(before, fixture, terms, head.time_ms, news.time_zone())) {
      *result.events.emplace_back().mutable_result_noted() = std::move(*note);
      match_desk::apply(next, result.events.back());
    }
  }
}

/// Drops the reports that an undo has brought back, if they would only enter the same result again.
void drop_spent_reports(const state& before, const DeskNews& news, const header& head, state& next,
                        decision<event>& result) {
  for (const auto& fixture : news.fixtures())
    if (const auto& was = match_or_none(before, fixture.number()).fixture();
        was.has_score() && !fixture.has_score()
        && would_repeat_result(next, match_or_none(next, fixture.number()), was.score(),
                               head.time_ms)) {
      result.events.emplace_back().set_reports_spent(fixture.number());
      match_desk::apply(next, result.events.back());
    }
}

void take_players(const event::Lined& x, DeskMatch& match) {
  *(x.away() ? match.mutable_away_players() : match.mutable_home_players()) = x.players();
  *(x.away() ? match.mutable_away_exchanged() : match.mutable_home_exchanged()) = x.exchanged();
  if (match.fixture().stage() > 0 && match.fixture().has_score()
      && !match.result_note().not_played())
    match.set_took_place(true);
}

} // namespace

// -- other days -----------------------------------------------------------------------------------

decided<event> match_desk::decide(const state& now, const FixtureConsent& message,
                                  const header& head) {
  if (!now.known())
    return wait_for_season(now, message, head);
  if (auto wrong = check_consent(now, message))
    return tl::unexpected{*wrong};
  event fact;
  auto& word = *fact.mutable_consented();
  word.set_request(message.request());
  word.set_team(message.team());
  word.set_agrees(message.agrees());
  word.set_reason(message.reason());
  decision<event> result;
  result.answer_with(word);
  return std::move(result.record(std::move(fact)));
}

decided<event> match_desk::decide(const state& now, const GroundClose& message,
                                  const header& head) {
  if (!now.known())
    return wait_for_season(now, message, head);
  if (std::ranges::none_of(now.matches(),
                           [&](auto& x) { return plays_in(x.fixture(), message.team()); }))
    return refuse(NOT_FOUND, no_such_team(now.season(), message.team()));
  if (auto wrong = check_closed(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  event fact;
  auto& ground = *fact.mutable_closed();
  ground.set_team(message.team());
  *ground.mutable_days() = message.days();
  decision<event> result;
  result.answer_with(ground);
  return std::move(result.record(std::move(fact)));
}

// -- rules ----------------------------------------------------------------------------------------

decided<event> match_desk::decide(const state& now, const DeskUpdate& message, const header& head) {
  const auto is_inherited = !head.from_outside();
  const auto& reset = message.rules().yellow_card_reset();
  const auto has_new_reset = !is_inherited && !reset.round().empty()
                             && reset.round() != now.rules().yellow_card_reset().round();
  if (!now.known() && !is_inherited)
    return wait_for_season(now, message, head);
  if (has_new_reset && !now.has_rounds())
    return wait_for_whole_season(now, waiting_command(number_of<DeskUpdate>, message, head));
  static constexpr field_name desk_options{"report.options",
                                           "An option for match reports, cards and referees"};
  if (auto stale = check_seen_revision(
        message, [&] { return content_revision(rules_of(now)); }, desk_options))
    return tl::unexpected{*stale};
  decision<event> result;
  if (is_inherited && now.has_rules())
    return result;
  auto rules = changed_rules(rules_of(now), message.rules());
  if (rules.has_age_limits() && rules.age_limits().cut_off().empty())
    rules.mutable_age_limits()->set_cut_off(default_cut_off(
      message.season(), first_match_date(now, local_date(head.time_ms, now.time_zone()))));
  if (auto wrong = check_rules(rules))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (auto wrong = has_new_reset ? check_yellow_card_reset(now, reset) : std::nullopt)
    return refuse(INVALID_ARGUMENT, *wrong);
  result.answer_with(rules);
  // A new cup may not know yet that it is one, and must go on following its divisions.
  rules = is_inherited ? message.rules() : rules_to_store(now, rules);
  if (now.has_rules() && rules.SerializeAsString() == now.rules().SerializeAsString())
    return result;
  if (is_inherited)
    ask_for_season(now, message.league(), message.season(), result);
  event fact;
  *fact.mutable_ruled() = std::move(rules);
  return std::move(result.record(std::move(fact)));
}

decided<event> match_desk::decide(const state& now, const DeskGet& message, const header& head) {
  Desk reply;
  reply.set_league(message.league());
  reply.set_season(message.season());
  *reply.mutable_rules() = with_all_defaults(rules_of(now));
  const auto& team = message.team();
  for (auto& match : now.matches())
    if ((is_in_question(match) || !match.problem().empty())
        && (team.empty() || plays_in(match.fixture(), team)))
      *reply.add_reports() = as_told(now, match);
  for (auto& word : now.consents()) {
    const auto* request = find_request(now, word.request());
    if (request && request->state() == OPEN
        && (team.empty() || word.team() == team || request->team() == team))
      *reply.add_consents() = word;
  }
  for (auto& ground : now.closed())
    if (team.empty() || ground.team() == team)
      *reply.add_closed() = ground;
  add_sheets(now, team, head.time_ms, reply);
  return decision<event>{}.answer_with(reply);
}

// -- the season -----------------------------------------------------------------------------------

decided<event> match_desk::decide(const state& now, const DeskNews& message, const header& head) {
  decision<event> result;
  event fact;
  *fact.mutable_told() = message;
  fact.set_keeps_live_logs(head.allows(5));
  auto next = now;
  apply(next, fact);
  result.record(std::move(fact));
  if (message.code() != OK && message.number() == 0) {
    for (auto& x : now.waiting())
      result.refuse_later(x.id(), static_cast<ErrorCode>(message.code()),
                          no_such_season(message.league(), message.season()));
    return result;
  }
  if (head.allows(4))
    note_results(now, message, head, next, result);
  if (!message.ruling().retracts().empty())
    drop_spent_reports(now, message, head, next, result);
  if (starts_next_season(now, message) && next.tie_rules().empty())
    carry_over_division(next, message, head, result);
  // Both clubs may have said the same of a match that has changed a little since.
  for (auto& fixture : message.fixtures()) {
    const auto place = static_cast<int>(fixture.number()) - 1;
    const auto had_result = place < now.matches_size() && now.matches(place).fixture().has_score();
    if (had_result != fixture.has_score())
      publish_line_ups(next, next.matches(place), result);
    if (had_result)
      send_decided_scorers(now.matches(place), next, result);
    const auto before = result.events.size();
    settle_if_agreed(next.matches(place), next, result);
    if (result.events.size() > before)
      apply(next, result.events.back());
  }
  answer_waiting(now, std::move(next), head.revision, result);
  return result;
}

void match_desk::add_consequences(const state& before, const header& head, decision<event>& made) {
  refuse_during_undo(before, head, made);
  const auto matters = [&before](const event& x) {
    return may_change_fair_play(before, x) || may_change_age_watches(before, x) || x.has_linked()
           || x.has_cleared() || x.has_people_linked()
           || (may_share(before) && may_change_shared_record(x));
  };
  const bool is_shared = std::ranges::any_of(made.events, matters);
  const bool may_follow
    = !before.has_people() && std::ranges::any_of(made.events, &event::has_lined);
  if (!is_shared && !may_follow && std::ranges::none_of(made.events, may_need_alert))
    return;
  auto after = before;
  for (auto& fact : made.events)
    apply(after, fact);
  if (head.allows(5)) {
    note_settling_reports(before, after, made);
    follow_with_exemptions(before, after, made);
    pass_on_suspensions(before, after, head, made);
  }
  send_desk_alerts(before, after, head, made);
  follow_with_fines(before, after, head, made);
  publish_live_changes(before, after, made);
  if (head.allows(3))
    follow_people(after, made);
  if (!is_shared)
    return;
  update_fair_play(before, after, made);
  share_changes(before, after, made);
  update_age_watches(before, after, made);
}

void match_desk::apply(state& now, const event& fact) {
  auto match = [&now](uint32_t number) -> DeskMatch& {
    return *now.mutable_matches(static_cast<int>(number) - 1);
  };
  switch (fact.event_case()) {
    case event::kAsked:
      now.set_asked(fact.asked());
      break;
    case event::kUndoing:
      now.set_undoing(fact.undoing());
      break;
    case event::kCleared:
      clear_desk(now);
      break;
    case event::kWaits:
      *now.add_waiting() = fact.waits();
      break;
    case event::kTold:
      take_news(fact.told(), fact.keeps_live_logs(), now);
      drop_outdated_exemptions(now);
      break;
    case event::kSettingsAwaited:
      now.set_settings_awaited(true);
      now.clear_waiting();
      break;
    case event::kResultNoted:
      *match(fact.result_noted().number()).mutable_result_note() = fact.result_noted();
      break;
    case event::kReported:
      apply_report(fact.reported(), match(fact.reported().number()));
      break;
    case event::kSettling:
      match(fact.settling()).set_settling(true);
      break;
    case event::kReportTimeConfirmed: {
      auto& reported = match(fact.report_time_confirmed());
      (reported.has_home() ? reported.mutable_home() : reported.mutable_away())->clear_doubt_ms();
      break;
    }
    case event::kDropped:
      drop_reports(match(fact.dropped()));
      match(fact.dropped()).clear_home_reported_for();
      match(fact.dropped()).clear_away_reported_for();
      break;
    case event::kReportsSpent:
      drop_reports(match(fact.reports_spent()));
      break;
    case event::kBeforeSettling:
      store_before_settling(fact.before_settling(),
                            match(fact.before_settling().fixture().number()));
      break;
    case event::kExemptionsChanged:
      apply_exemptions(fact.exemptions_changed(), now);
      break;
    case event::kConsented:
      take_consent(fact.consented(), now);
      break;
    case event::kClosed:
      take_closed(fact.closed(), now);
      break;
    case event::kLined:
      take_players(fact.lined(), match(fact.lined().number()));
      break;
    case event::kLiveChanged:
      apply_live_change(fact.live_changed(), match(fact.live_changed().number()));
      break;
    case event::kSheet:
      *match(fact.sheet().number()).mutable_sheet() = fact.sheet();
      match(fact.sheet().number()).mutable_card_terms()->MergeFrom(fact.card_terms());
      break;
    case event::kFined: {
      auto& fined = match(fact.fined().number());
      *(fact.fined().away() ? fined.mutable_away_fine() : fined.mutable_home_fine())
        = fact.fined().amount();
      break;
    }
    case event::kTariffApplied:
      *match(fact.tariff_applied().number()).mutable_tariff() = fact.tariff_applied();
      break;
    case event::kAppointed:
      take_appointment(fact.appointed(), match(fact.appointed().number()));
      break;
    case event::kDeclined:
      take_declined(fact.declined().account(), match(fact.declined().number()));
      break;
    case event::kAgesChecked:
      store_ages(fact.ages_checked(), now);
      if (now.known())
        now.clear_waiting();
      break;
    case event::kSuspended:
      take_suspension(fact.suspended(), now);
      break;
    case event::kCarried:
      store_carried(fact.carried(), now);
      break;
    case event::kPassedOn:
      if (fact.passed_on().ByteSizeLong() == 0)
        now.clear_passed_on();
      else
        *now.mutable_passed_on() = fact.passed_on();
      break;
    case event::kRegistered:
      take_registration(fact.registered(), now);
      break;
    case event::kLinked:
      if (!has_links(fact.linked()))
        now.clear_link();
      else
        *now.mutable_link() = fact.linked();
      break;
    case event::kShared:
      store_shared(fact.shared(), now);
      drop_outdated_exemptions(now);
      break;
    case event::kPeopleLinked:
      if (fact.people_linked().whole()) {
        *now.mutable_people() = fact.people_linked().links();
      } else {
        update_links(fact.people_linked().links(), *now.mutable_people());
        count_later_transfers(fact.people_linked().links(), now);
      }
      break;
    case event::kRuled:
      *now.mutable_rules() = fact.ruled();
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
