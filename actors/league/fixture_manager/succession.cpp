// A season's part in a rollover: it reports its outcome, and learns what follows it. The league
// plans and carries out the rollover (actors/league/pyramid/).
#include "actors/league/calendar.hpp"
#include "actors/league/compatibility/rollover_chain.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/promotion_places.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "actors/league/task_replies.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <tuple>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

// -- the outcome ----------------------------------------------------------------------------------

/// First and last day that the fixture list had, wherever its matches were moved since. When most
/// of them had the same weekday, those on it: the next season keeps to it.
std::pair<std::string, std::string> days_of(const state& now) {
  std::set<std::string> all;
  std::array<std::set<std::string>, 7> by_weekday;
  std::array<int, 7> matches{};
  for (auto& x : now.fixtures()) {
    auto text = x.has_listed_slot() ? x.listed_slot().date() : x.date();
    auto day = parse_date(text);
    if (!is_league_match(x) || x.state() == REMOVED || !day)
      continue;
    auto weekday = std::chrono::weekday{std::chrono::sys_days{*day}}.c_encoding();
    all.insert(text);
    by_weekday[weekday].insert(text);
    ++matches[weekday];
  }
  auto usual = static_cast<size_t>(std::ranges::max_element(matches) - matches.begin());
  if (2 * matches[usual] > std::accumulate(matches.begin(), matches.end(), 0))
    all = by_weekday[usual];
  return all.empty() ? std::pair<std::string, std::string>{}
                     : std::pair{*all.begin(), *all.rbegin()};
}

/// The rules without anything that applies to one season only.
SeasonRules lasting_rules(const state& now) {
  auto rules = without_decisions(now.rules());
  rules.clear_deductions();
  rules.clear_expelled();
  rules.clear_deciders();
  rules.clear_points_per_game();
  rules.clear_start_year();
  rules.clear_groups();
  if (rules.has_split()) {
    rules.mutable_split()->clear_start();
    rules.mutable_split()->clear_closed();
  }
  return rules;
}

/// Leaves out duplicates that were merged, and teams that are in another division's list by now.
void add_outcome_teams(const state& now, DivisionOutcome& outcome) {
  const auto& rules = now.rules();
  for (const auto& x : now.teams()) {
    if (std::ranges::count(rules.mergers(), x.team(), &Merger::duplicate) > 0
        || std::ranges::count(rules.moved(), x.team()) > 0)
      continue;
    auto& team = *outcome.mutable_summary()->add_teams();
    team.set_team(x.team());
    team.set_name(x.name());
    if (is_expelled(rules, x.team()))
      outcome.mutable_summary()->add_left(x.team());
    else if (std::ranges::count(rules.withdrawn(), x.team(), &Withdrawal::team) > 0)
      outcome.add_withdrawn(x.team());
  }
}

void add_ranking(const state& now, const InfoSeasonCompleted& end, DivisionOutcome& outcome) {
  std::map<std::pair<int, uint32_t>, uint32_t> first_with_place;
  for (const auto& row : end.table()) {
    outcome.add_ranking(row.team());
    const auto position = static_cast<uint32_t>(outcome.ranking_size());
    const std::pair place{group_of(now.rules(), row.team()), row.place()};
    outcome.add_places(first_with_place.emplace(place, position).first->second);
  }
}

// -- what follows ---------------------------------------------------------------------------------

event succeeded_by(const std::string& season) {
  event fact;
  fact.set_succeeded(season);
  return fact;
}

event hold_changed(bool held) {
  event fact;
  fact.mutable_division()->set_held(held);
  return fact;
}

/// Whether a rollover has used the final table for other divisions' seasons.
bool has_fed_other_divisions(const state& now) {
  const auto& moves = now.division().succession().teams();
  return now.division().has_succession()
         && (now.division().described()
             || std::ranges::any_of(moves, [](const auto& x) { return !x.to_league().empty(); }));
}

// -- season.next ----------------------------------------------------------------------------------

std::optional<phrase> check_lower(const SeasonNext& message) {
  std::set<std::string> named{message.league()};
  for (auto& x : message.lower()) {
    if (auto wrong = check_key(field_names::division_key, x))
      return wrong;
    if (pyramid_of(x) != pyramid_of(message.league()))
      return phrase("season.next-other-league",
                    "{lower, division} and {division, division} belong to different leagues, so "
                    "teams cannot be promoted or relegated between them.",
                    {{"lower", x}, {"division", message.league()}});
    if (!named.insert(x).second)
      return phrase("season.next-division-twice",
                    "The division {division, division} is listed twice.", {{"division", x}});
  }
  return std::nullopt;
}

} // namespace

std::optional<refusal> check_season_can_follow(const state& now, const std::string& league,
                                               const std::string& season) {
  if (!season_exists(now))
    return refusal{NOT_FOUND, no_such_season(league, season)};
  if (auto wrong = check_is_division(now))
    return wrong;
  if (!now.rules().pyramid().empty())
    return refusal{CONFLICT, phrase("season.next-is-automatic",
                                    "The league {league, league} starts its next season "
                                    "automatically when all of its divisions have finished.",
                                    {{"league", now.rules().pyramid()}})};
  if (!now.next_season().empty())
    return refusal{ALREADY_EXISTS,
                   phrase("season.next-already-started",
                          "{division} has already started the {next} season.",
                          {{"division", now.league_name()}, {"next", now.next_season()}})};
  if (!now.completed())
    return refusal{
      CONFLICT,
      phrase(
        "season.not-finished",
        "The {season} season of {division} has not finished: {count, plural, one {# result is} "
        "other {# results are}} missing. Enter the missing results, or end the season early.",
        {{"season", now.season()},
         {"division", now.league_name()},
         {"count", now.needed() - now.results()}})};
  return std::nullopt;
}

void record_next_season(const state& now, const std::string& next, decision<event>& result) {
  if (!now.closed()) {
    event down;
    *down.mutable_relegated()->mutable_teams() = outcome_of(now).relegated();
    down.mutable_relegated()->set_as_of(now.corrections());
    result.record(std::move(down));
    event closed;
    closed.set_closed(true);
    result.record(std::move(closed));
  }
  if (now.next_season() != next)
    result.record(succeeded_by(next));
}

DivisionOutcome division_outcome(const state& now, const std::string& league,
                                 const std::string& season) {
  DivisionOutcome outcome;
  outcome.set_season(season);
  auto& summary = *outcome.mutable_summary();
  summary.set_league(league);
  add_play_offs(now, outcome);
  if (!season_exists(now) || now.rules().cup())
    return outcome;
  const auto end = outcome_of(now);
  summary.set_league_name(now.league_name());
  *summary.mutable_promoted() = end.promoted();
  *summary.mutable_relegated() = end.relegated();
  *summary.mutable_rules() = lasting_rules(now);
  std::tie(*summary.mutable_start(), *summary.mutable_end()) = days_of(now);
  add_outcome_teams(now, outcome);
  if (now.rules().ending() != WITHOUT_RESULT)
    add_ranking(now, end, outcome);
  *outcome.mutable_agreed() = now.division().agreed();
  outcome.set_complete(now.completed());
  outcome.set_missing_results(now.needed() - std::min(now.needed(), now.results()));
  outcome.set_next_season(now.next_season());
  return outcome;
}

decided<event> fixture_manager::decide(const state& now, const SeasonHold& message,
                                       const header& head) {
  SponsorSettle settle;
  settle.set_league(message.league());
  settle.mutable_report()->set_pyramid(message.pyramid());
  *settle.mutable_report()->mutable_outcome()
    = division_outcome(now, message.league(), message.season());
  decision<event> result;
  if (now.completed() && now.next_season().empty() && !now.rules().cup())
    result.record(hold_changed(true));
  return forward_request(std::move(result), head, std::move(settle));
}

decided<event> fixture_manager::decide(const state&, const replied<SponsorSettle>& reply,
                                       const header&) {
  return relay_reply<event>(reply);
}

decided<event> fixture_manager::decide(const state& now, const SeasonRelease& message,
                                       const header& head) {
  decision<event> result;
  if (now.division().held())
    result.record(hold_changed(false));
  if (message.next_season().empty())
    return result;
  if (season_exists(now) && !now.rules().cup()) {
    event fact;
    *fact.mutable_division()->mutable_handed_over() = message.succession();
    result.record(std::move(fact));
    record_next_season(now, message.next_season(), result);
  }
  return answer_task(std::move(result), head, message.pyramid());
}

decided<event> fixture_manager::decide(const state& now, const SeasonNext& message,
                                       const header& head) {
  if (auto wrong = check_season_can_follow(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  if (auto wrong = check_lower(message))
    return refuse(INVALID_ARGUMENT, *wrong);
  if (!head.allows(3))
    return start_rollover_chain(now, message, head);
  RolloverStart start;
  start.set_league(now.league());
  *start.mutable_request() = message;
  start.set_command(head.id);
  return std::move(decision<event>{}.send(std::move(start)).defer());
}

decided<event> fixture_manager::decide(const state& now, const SeasonFollowed& message,
                                       const header&) {
  decision<event> result;
  if (message.code() != OK)
    return std::move(result.refuse_later(message.command(), static_cast<ErrorCode>(message.code()),
                                         phrase::restored(message.text(), message.phrase())));
  result.answer_later(message.command(), message.changes());
  if (!now.fixtures().empty())
    record_next_season(now, message.next_season(), result);
  return result;
}

decided<event> fixture_manager::decide(const state& now, const SeasonSettle& message,
                                       const header&) {
  SeasonSettled reply;
  reply.set_league(message.league());
  reply.set_season(message.season());
  reply.set_pyramid(message.pyramid());
  reply.set_correction(now.corrections());
  reply.set_open(!now.completed());
  decision<event> result;
  result.send(std::move(reply));
  if (!now.completed() || now.settled())
    return result;
  event fact;
  fact.set_settled(true);
  return std::move(result.record(std::move(fact)));
}

decided<event> fixture_manager::decide(const state& now, const InfoSeasonSucceeded& message,
                                       const header&) {
  decision<event> result;
  // An earlier season may be recorded later.
  auto is_earlier = !message.next_season().empty() && message.next_season() < message.season();
  if (now.fixtures_size() == 0 || is_earlier || now.next_season() == message.next_season())
    return result;
  if (!message.removed_season().empty() && message.removed_season() != now.next_season())
    return result;
  // A correction could no longer change which teams were promoted.
  if (message.others_remain() && has_fed_other_divisions(now))
    return result;
  return std::move(result.record(succeeded_by(message.next_season())));
}

} // namespace touchline::actors
