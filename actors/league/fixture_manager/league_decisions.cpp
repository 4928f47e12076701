// What a league decides about a season that is played: points taken and given, a team that leaves,
// an end before the last match.
#include "actors/league/fixture_manager/cup_course.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/imported_rules.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/fixture_manager/season_room.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// Why there is nothing to decide about a season, if so. `Message` has a league, a season and a
/// reason.
template <class Message>
std::optional<refusal> check_season(const state& now, const Message& message,
                                    const std::string& date, bool after_the_end) {
  if (!season_exists(now))
    return refusal{NOT_FOUND, no_such_season(message.league(), message.season())};
  if (auto over = after_the_end ? check_decidable(now) : check_running(now))
    return over;
  if (auto wrong = check_decision(message.reason(), date))
    return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

tl::expected<std::string, refusal> name_of_team(const state& now, const std::string& team) {
  auto index = index_of_team(now.teams(), team);
  if (!index)
    return refuse(NOT_FOUND, no_such_team(now.season(), team));
  return now.teams(*index).name();
}

phrase describe_withdrawal(const std::string& team, bool results_stand, int64_t played,
                           const event::Changed& matches) {
  const auto left = matches.fixtures_size();
  if (std::ranges::count(matches.fixtures(), REMOVED, &Fixture::state) > 0)
    return phrase(
      "season.withdrawn-before-start",
      "{team} have withdrawn. Nothing has been played yet, so {left, plural, one {their "
      "# match is} other {their # matches are}} removed from the fixture list.",
      {{"team", team}, {"left", left}});
  if (results_stand)
    return phrase("season.withdrawn-results-stand",
                  "{team} have withdrawn. {played, plural, =0 {They had no results} one {Their # "
                  "result stands} other {Their # results stand}}, and {left, plural, =0 {they had "
                  "no matches left to play} one {their # remaining match is awarded to their "
                  "opponents} other {their # remaining matches are awarded to their opponents}}.",
                  {{"team", team}, {"played", played}, {"left", left}});
  return phrase("season.withdrawn-results-removed",
                "{team} have withdrawn. {played, plural, =0 {They had no results} one {Their # "
                "result no longer counts} other {Their # results no longer count}}, and {left, "
                "plural, =0 {they had no matches left to play} one {their # remaining match is "
                "void} other {their # remaining matches are void}}.",
                {{"team", team}, {"played", played}, {"left", left}});
}

event ruled(SeasonRules rules) {
  event fact;
  *fact.mutable_ruled() = std::move(rules);
  return fact;
}

Fixture voided(Fixture x, MatchCause cause, const std::string& reason) {
  x.set_state(VOID);
  x.set_cause(cause);
  x.clear_cause_team();
  x.set_reason(reason);
  x.set_revision(x.revision() + 1);
  return x;
}

/// The last round of a cup in which a team has a match, and whether it has only group matches.
std::pair<uint32_t, bool> progress_in_cup(const state& now, const std::string& team) {
  uint32_t stage = 0;
  auto has_tie = false;
  for (const auto& x : now.fixtures())
    if ((x.home() == team || x.away() == team) && !is_superseded(x)) {
      stage = std::max(stage, x.stage());
      has_tie = has_tie || is_knockout(x);
    }
  return {stage, stage > 0 && !has_tie};
}

/// Lists the walkovers and other changes that follow when a team withdraws from a cup.
Changes describe_cup_withdrawal(const state& now, const std::string& name,
                                const decision<event>& made) {
  const auto matches = matches_changed_by(made);
  auto answer = changes_of(
    static_cast<int>(matches.size()),
    followed_by(phrase("cup.team-withdrawn", "{team} withdraw from the cup.", {{"team", name}}),
                describe_consequences(now, matches)));
  *answer.mutable_matches() = {matches.begin(), matches.end()};
  return answer;
}

/// A team in the table that has no result, and will not get one from the `kept` matches. Results
/// against teams that have left are enough, unless the table would have no result at all.
const TeamRef* team_without_match(const state& now, const std::set<uint32_t>& kept) {
  std::set<std::string_view> playing;
  auto has_table = false;
  for (const auto& x : now.fixtures())
    if (x.has_score() || (kept.contains(x.number()) && is_open(x))) {
      playing.insert({x.home(), x.away()});
      has_table = has_table || counts_in_table(now.rules(), x);
    }
  for (const auto& x : now.teams())
    if (!is_expelled(now.rules(), x.team()) && !(has_table && playing.contains(x.team())))
      return &x;
  return nullptr;
}

} // namespace

decided<event> fixture_manager::decide(const state& now, const TableAdjust& message,
                                       const header&) {
  if (auto wrong = check_season(now, message, message.date(), true))
    return tl::unexpected{*wrong};
  auto name = name_of_team(now, message.team());
  if (!name)
    return tl::unexpected{name.error()};
  auto points = std::abs(int64_t{message.points()});
  if (points < 1 || points > league::max_deduction)
    return refuse(
      INVALID_ARGUMENT,
      phrase(
        "table.adjustment-size",
        "You can deduct or award 1 to {most} points. A deduction is a negative number, such as -3.",
        {{"most", league::max_deduction}}));
  if (!AdjustmentCause_IsValid(message.cause()))
    return refuse(INVALID_ARGUMENT,
                  "The cause of a points adjustment must be LEAGUE_DECISION or SPLIT_HALVING.");
  if (auto wrong = check_adjustment_room(now.rules().adjustments_size(), 1))
    return refuse(INVALID_ARGUMENT, *wrong);
  auto rules = now.rules();
  auto& entry = *rules.add_adjustments();
  entry.set_team(message.team());
  entry.set_points(message.points());
  entry.set_cause(message.cause());
  entry.set_date(message.date());
  entry.set_reason(message.reason());
  decision<event> result;
  result.record(ruled(std::move(rules)));
  result.answer_with(changes_of(
    1, message.points() < 0
         ? phrase("table.points-deducted",
                  "{points, plural, one {# point was} other {# points were}} deducted from {team}.",
                  {{"points", points}, {"team", *name}})
         : phrase("table.points-awarded",
                  "{points, plural, one {# point was} other {# points were}} awarded to {team}.",
                  {{"points", points}, {"team", *name}})));
  remember_decision(now, message.team(), result);
  return go_on(now, std::move(result), message.confirm());
}

decided<event> fixture_manager::decide(const state& now, const TeamWithdraw& message,
                                       const header& head) {
  if (auto wrong = check_season(now, message, message.date(), true))
    return tl::unexpected{*wrong};
  auto name = name_of_team(now, message.team());
  if (!name)
    return tl::unexpected{name.error()};
  if (is_expelled(now.rules(), message.team()) || has_departed(now.rules(), message.team()))
    return refuse(CONFLICT, phrase("season.team-already-left",
                                   "{team} have already left this division.", {{"team", *name}}));
  const auto [stage, has_only_group_matches] = progress_in_cup(now, message.team());
  // Only a group's results can be expunged. A tie that was played has sent a team out.
  const auto stand
    = (now.rules().cup() && !has_only_group_matches)
      || (message.has_results_stand()
            ? message.results_stand()
            : has_played_most(now, message.team(), now.rules().results_stand_from()));
  auto rules = now.rules();
  auto& entry = *rules.add_withdrawn();
  entry.set_team(message.team());
  entry.set_date(message.date());
  entry.set_reason(message.reason());
  entry.set_results_stand(stand);
  entry.set_stage(stage);
  const auto played = std::ranges::count_if(now.fixtures(), [&message](const Fixture& x) {
    return x.has_score() && (x.home() == message.team() || x.away() == message.team());
  });
  decision<event> result;
  result.record(ruled(std::move(rules)));
  const auto next = state_after(now, result);
  const auto changed = departure_rule{next, head.allows(4)}.open_matches_of(message.team());
  record_meetings(now, changed, result);
  remember_decision(now, message.team(), result);
  auto made = go_on(now, std::move(result), message.confirm() || message.preview());
  if (!made)
    return made;
  const auto answer
    = now.rules().cup()
        ? describe_cup_withdrawal(now, *name, *made)
        : changes_of(changed.fixtures_size(), describe_withdrawal(*name, stand, played, changed));
  if (message.preview())
    *made = {};
  made->answer_with(answer);
  return made;
}

decided<event> fixture_manager::decide(const state& now, const SeasonClose& message,
                                       const header&) {
  if (auto wrong = check_season(now, message, {}, false))
    return tl::unexpected{*wrong};
  if (auto wrong = check_is_division(now))
    return tl::unexpected{*wrong};
  if (message.how() != AS_IT_STANDS && message.how() != ON_POINTS_PER_GAME
      && message.how() != WITHOUT_RESULT)
    return refuse(
      INVALID_ARGUMENT,
      "Say how the season ends: set `how` to AS_IT_STANDS, ON_POINTS_PER_GAME or WITHOUT_RESULT.");
  const auto& pyramid = now.rules().pyramid();
  if (!pyramid.empty() && message.how() == WITHOUT_RESULT)
    return refuse(
      CONFLICT,
      phrase("season.void-in-automatic-league",
             "The league {league, league} promotes and relegates teams automatically, so it needs "
             "a final table. End the season with the table as it stands, or on points per game.",
             {{"league", pyramid}}));
  const std::set<uint32_t> kept{message.still_to_play().begin(), message.still_to_play().end()};
  if (!kept.empty()
      && (message.how() == WITHOUT_RESULT || now.imports().empty()
          || !is_creating_season(*now.imports().rbegin())))
    return refuse(INVALID_ARGUMENT, "`still_to_play` is allowed only while an import is creating a "
                                    "season with a final table. Play those matches first.");
  for (const auto number : kept)
    if (auto found = find_fixture(now, now.league(), now.season(), number, {}, {}); !found)
      return tl::unexpected{found.error()};
  if (const auto* idle = message.how() == WITHOUT_RESULT ? nullptr : team_without_match(now, kept))
    return refuse(CONFLICT,
                  phrase("season.team-has-not-played",
                         "{team} have not played yet, so there cannot be a final "
                         "table. Withdraw them first, or end the season without final tables.",
                         {{"team", idle->name()}}));
  auto rules = now.rules();
  rules.set_ending(message.how());
  rules.set_ending_reason(message.reason());
  event::Changed changed;
  for (auto& x : now.fixtures())
    if (is_league_match(x) && is_open(x) && !kept.contains(x.number()))
      *changed.add_fixtures() = voided(
        x, SEASON_ENDED, message.reason().empty() ? "the season was ended" : message.reason());
  auto left = changed.fixtures_size();
  decision<event> result;
  result.record(ruled(std::move(rules)));
  change_fixtures(now, std::move(changed), result);
  result.answer_with(
    changes_of(left, phrase("season.ended",
                            "The season has ended.{left, plural, =0 {} one { # unplayed match is "
                            "now void.} other { # unplayed matches are now void.}}",
                            {{"left", left}})));
  remember_decision(now, {}, result);
  if (message.how() == WITHOUT_RESULT) {
    event fact;
    fact.set_completed(true);
    result.record(std::move(fact));
  }
  return go_on(now, std::move(result));
}

} // namespace touchline::actors
