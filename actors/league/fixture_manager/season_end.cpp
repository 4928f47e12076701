#include "actors/league/fixture_manager/season_end.hpp"

#include "actors/league/fixture_manager/cup_course.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/division_split.hpp"
#include "actors/league/fixture_manager/invariants/season_barriers.hpp"
#include "actors/league/fixture_manager/invariants/season_invariants.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/fixture_manager/promotion_places.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/season_rules.hpp"
#include "actors/league/season_standings.hpp"
#include "messages/league/clubs/teams.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;
using keys = google::protobuf::RepeatedPtrField<std::string>;
using standings = google::protobuf::RepeatedPtrField<Standing>;

// -- the final table ------------------------------------------------------------------------------

/// From the league matches alone. Of groups that stand side by side the first teams come first,
/// then the second ones. A pyramid needs a place for every team: who withdrew is last.
standings final_table(const state& now) {
  standings result;
  league::table counts{static_cast<size_t>(now.teams_size())};
  for (auto& x : now.fixtures()) {
    auto home = index_of_team(now.teams(), x.home());
    auto away = index_of_team(now.teams(), x.away());
    if (x.has_score() && is_league_match(x) && home && away)
      counts.add(to_league_result(*home, *away, x.score()));
  }
  auto rules = to_league_rules(now.rules(), now.teams(), now.fixtures());
  if (!rules)
    return result;
  auto rows = season_standings(counts, *rules, now.rules());
  if (!rules->groups.empty() && !rules->groups_are_ranked) {
    std::ranges::stable_sort(rows, {}, &league::standing::place);
    for (size_t i = 0; i < rows.size(); ++i)
      rows[i].position = static_cast<int>(i) + 1;
  }
  add_standings(rows, now.teams(), result);
  for (auto& x : now.rules().withdrawn())
    if (auto team = index_of_team(now.teams(), x.team());
        team && !x.results_stand() && !now.rules().pyramid().empty()) {
      auto& last = *result.Add();
      last.set_position(static_cast<uint32_t>(result.size()));
      last.set_team(x.team());
      last.set_name(now.teams(*team).name());
    }
  return result;
}

std::string last_day_of(const state& now) {
  std::string last;
  for (auto& x : now.fixtures())
    if (x.has_score() && !x.decider())
      last = std::max(last, x.date());
  return last;
}

/// The tables that promote and relegate: one, or those of groups that stand side by side.
std::vector<keys> tables_of(const state& now, const standings& table) {
  const auto& rules = now.rules();
  const auto is_one = rules.groups().empty() || rules.has_split();
  std::vector<keys> result(is_one ? 1 : static_cast<size_t>(rules.groups_size()));
  for (auto& x : table) {
    auto group = is_one ? 0 : std::max(group_of(rules, x.team()), 0);
    *result[static_cast<size_t>(group)].Add() = x.team();
  }
  return result;
}

std::vector<std::string> list_of(const state& now, const keys& teams) {
  std::vector<std::string> result;
  for (auto& x : teams)
    if (auto team = index_of_team(now.teams(), x))
      result.push_back(now.teams(*team).name());
  return result;
}

bool is_same(const keys& a, const keys& b) {
  return std::ranges::equal(a, b);
}

bool is_same_outcome(const InfoSeasonCompleted& a, const InfoSeasonCompleted& b) {
  return std::ranges::equal(a.table(), b.table(), {}, &Standing::team, &Standing::team)
         && is_same(a.promoted(), b.promoted()) && is_same(a.relegated(), b.relegated());
}

} // namespace

InfoSeasonCompleted league_outcome(const state& now) {
  InfoSeasonCompleted info;
  info.set_league(now.league());
  info.set_season(now.season());
  info.set_pyramid(now.rules().pyramid());
  info.set_last_day(last_day_of(now));
  auto table = final_table(now);
  for (auto& teams : tables_of(now, table)) {
    auto size = static_cast<uint32_t>(teams.size());
    info.mutable_promoted()->MergeFrom(promoted_directly(now, teams));
    for (auto i = size - std::min(now.rules().relegated(), size); i < size; ++i)
      info.add_relegated(teams[static_cast<int>(i)]);
  }
  *info.mutable_table() = std::move(table);
  return info;
}

decided<event> follow_qualifiers(const state& now, decision<event> result) {
  auto qualifiers = qualifiers_of(now, league_outcome(now));
  if (is_same(qualifiers, now.qualifiers()))
    return result;
  if (has_play_off_result(now))
    return refuse(CONFLICT, phrase("play-off.would-change",
                                   "This would change the play-offs between {teams, list}, which "
                                   "have already started. Remove the play-off results first.",
                                   {{"teams", list_of(now, now.qualifiers())}}));
  event::Changed changed;
  for (auto& x : redrawn_play_offs(now, qualifiers))
    *changed.add_fixtures() = std::move(x);
  tell_former_teams(now, changed, result);
  change_fixtures(now, std::move(changed), result);
  event fact;
  *fact.mutable_play_off_round()->mutable_qualifiers() = std::move(qualifiers);
  return std::move(result.record(std::move(fact)));
}

InfoSeasonCompleted outcome_of(const state& now) {
  auto result = league_outcome(now);
  if (now.rules().ending() == WITHOUT_RESULT) {
    result.clear_promoted();
    result.clear_relegated();
  }
  if (auto progress = progress_of_play_offs(now, now.qualifiers());
      progress && !progress->winner.empty())
    result.add_promoted(progress->winner);
  return result;
}

decided<event> conclude(const state& now, decision<event> result) {
  auto outcome = league_outcome(now);
  if (awaits_split(now.rules()))
    return split_division(now, outcome.table(), std::move(result));
  auto qualifiers = now.qualifiers().empty() ? qualifiers_of(now, outcome) : now.qualifiers();
  auto progress = progress_of_play_offs(now, qualifiers);
  if (!progress)
    return refuse(DAMAGED, progress.error());
  event fact;
  if (!progress->next_round.empty()) {
    *fact.mutable_play_off_round()->mutable_qualifiers() = std::move(qualifiers);
    *fact.mutable_play_off_round()->mutable_fixtures() = std::move(progress->next_round);
    return std::move(result.record(std::move(fact)));
  }
  if (!progress->winner.empty())
    outcome.add_promoted(progress->winner);
  outcome.set_correction(now.corrections());
  fact.set_completed(true);
  result.record(fact).send(std::move(outcome));
  fact.set_corrected(now.corrections());
  return std::move(result.record(std::move(fact)));
}

decided<event> put_right(const state& before, const state& after, decision<event> result) {
  if (after.rules().ending() == WITHOUT_RESULT)
    return result;
  if (auto qualifiers = qualifiers_of(after, league_outcome(after));
      has_play_offs(after) && !is_same(qualifiers, after.qualifiers()))
    return refuse(
      CONFLICT,
      phrase(
        "play-off.already-played",
        "This change is not possible, because the play-offs have been played. It would change the "
        "qualifiers, in table order, from {before, list} to {after, list}.",
        {{"before", list_of(after, after.qualifiers())}, {"after", list_of(after, qualifiers)}}));
  auto outcome = outcome_of(after);
  if (is_same_outcome(outcome_of(before), outcome))
    return result;
  outcome.set_correction(after.corrections() + 1);
  event fact;
  fact.set_corrected(outcome.correction());
  result.send(std::move(outcome));
  return std::move(result.record(std::move(fact)));
}

void call_back_relegated(const state& now, decision<event>& result) {
  if (!now.closed() || !now.rules().pyramid().empty())
    return;
  auto teams = now.went_down();
  // Seasons that were completed before it was remembered have it in their final table.
  if (teams.empty())
    teams = outcome_of(now).relegated();
  for (auto& team : teams) {
    TeamPromote back;
    back.set_league(now.league());
    back.set_season(now.season());
    back.set_team(team);
    back.set_to_league(now.league());
    back.set_may_be_unknown(true);
    result.send(std::move(back));
  }
}

decided<event> go_on(const state& now, decision<event> result, bool is_confirmed,
                     decision_kind kind) {
  if (auto broken = check_invariants({now, result.events, kind}))
    return tl::unexpected{*broken};
  if (now.in_batch())
    return result;
  auto next = state_after(now, result);
  if (now.rules().cup()) {
    tell_season(now, next, result);
    return follow_bracket(now, next, std::move(result), consent_of(is_confirmed));
  }
  record_consequences(next, matches_for_departures(now, next), result);
  const auto is_split_added = awaits_split(next.rules()) && !now.rules().has_split();
  if (now.completed() && now.decidable() && next.completed()
      && (next.results() < next.needed() || is_split_added)) {
    if (has_play_offs(now))
      return tl::unexpected{play_offs_prevent_reopening()};
    call_back_relegated(now, result);
    event fact;
    fact.set_resumed(true);
    apply_fact(next, fact);
    result.record(std::move(fact));
  }
  tell_season(now, next, result);
  if (next.completed())
    return now.completed() ? put_right(now, next, std::move(result))
                           : decided<event>{std::move(result)};
  if (has_play_offs(next))
    return std::ranges::any_of(next.fixtures(), &Fixture::decider)
             ? follow_qualifiers(next, std::move(result))
             : decided<event>{std::move(result)};
  if (next.results() == 0 || next.results() != next.needed())
    return result;
  return conclude(next, std::move(result));
}

} // namespace touchline::actors
