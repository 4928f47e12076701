// What a league decides about a season that is played: points taken and given, a team that leaves,
// an end before the last match.
#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/fixture_manager/season_course.hpp"
#include "actors/fixture_manager/season_end.hpp"
#include "actors/season_rules.hpp"
#include "messages/runtime/text.hpp"
#include "messages/tables.hpp"

#include <algorithm>
#include <cstdlib>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;

/// The most adjustments of a season.
constexpr int max_adjustments = 256;

/// Why there is nothing to decide about a season, if so. `Message` has a league, a season and a
/// reason.
template <class Message>
std::optional<refusal> check_season(const state& now, const Message& message,
                                    const std::string& date, bool after_the_end) {
  if (now.fixtures_size() == 0)
    return refusal{NOT_FOUND,
                   "The league " + message.league() + " has no season " + message.season() + "."};
  if (auto over = after_the_end ? check_decidable(now) : check_running(now))
    return over;
  if (auto wrong = check_decision(message.reason(), date))
    return refusal{INVALID_ARGUMENT, *wrong};
  return std::nullopt;
}

tl::expected<std::string, refusal> name_of_team(const state& now, const std::string& team) {
  auto index = index_of_team(now.teams(), team);
  if (!index)
    return refuse(NOT_FOUND,
                  "The season " + now.season() + " has no team \"" + excerpt(team) + "\".");
  return now.teams(*index).name();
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

/// Awarded to the opponent of a team that has left, without goals.
Fixture awarded_against(Fixture x, const std::string& team, const std::string& reason) {
  x.mutable_score()->set_award(x.home() == team ? TO_AWAY : TO_HOME);
  if (x.state() == POSTPONED) {
    x.set_date(x.postponed_from());
    x.clear_postponed_from();
  }
  x.clear_state();
  x.set_cause(TEAM_WITHDREW);
  x.set_reason(reason);
  x.set_revision(x.revision() + 1);
  return x;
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
    return refuse(INVALID_ARGUMENT, "An adjustment takes or gives 1 to "
                                      + std::to_string(league::max_deduction)
                                      + " points; points=-3 takes three.");
  if (!AdjustmentCause_IsValid(message.cause()))
    return refuse(INVALID_ARGUMENT,
                  "The cause of an adjustment is LEAGUE_DECISION or SPLIT_HALVING.");
  if (now.rules().adjustments_size() >= max_adjustments)
    return refuse(INVALID_ARGUMENT,
                  "A season has at most " + std::to_string(max_adjustments) + " adjustments.");
  auto rules = now.rules();
  auto& entry = *rules.add_adjustments();
  entry.set_team(message.team());
  entry.set_points(message.points());
  entry.set_cause(message.cause());
  entry.set_date(message.date());
  entry.set_reason(message.reason());
  decision<event> result;
  result.record(ruled(std::move(rules)));
  result.answer_with(
    changes_of(1, std::to_string(points) + (points == 1 ? " point was" : " points were")
                    + (message.points() < 0 ? " taken from " : " given to ") + *name + "."));
  remember_decision(now, message.team(), result);
  return go_on(now, std::move(result));
}

decided<event> fixture_manager::decide(const state& now, const TeamWithdraw& message,
                                       const header&) {
  if (auto wrong = check_season(now, message, message.date(), true))
    return tl::unexpected{*wrong};
  auto name = name_of_team(now, message.team());
  if (!name)
    return tl::unexpected{name.error()};
  const auto& known = now.rules().withdrawn();
  if (is_expelled(now.rules(), message.team())
      || std::ranges::find(known, message.team(), &Withdrawal::team) != known.end())
    return refuse(CONFLICT, *name + " has left the season already.");
  const auto stand = message.has_results_stand()
                       ? message.results_stand()
                       : has_played_most(now, message.team(), now.rules().results_stand_from());
  auto rules = now.rules();
  auto& entry = *rules.add_withdrawn();
  entry.set_team(message.team());
  entry.set_date(message.date());
  entry.set_reason(message.reason());
  entry.set_results_stand(stand);
  auto reason = *name + " withdrew" + (message.reason().empty() ? "" : ": " + message.reason());
  event::Changed changed;
  size_t played = 0;
  for (auto& x : now.fixtures()) {
    if (x.home() != message.team() && x.away() != message.team())
      continue;
    played += x.has_score() ? 1u : 0u;
    if (x.play_off() || !is_open(x))
      continue;
    auto& match = *changed.add_fixtures()
      = stand ? awarded_against(x, message.team(), reason) : voided(x, TEAM_WITHDREW, reason);
    match.set_cause_team(message.team());
  }
  auto left = changed.fixtures_size();
  auto awarded = stand ? changed : event::Changed{};
  auto text = *name + " has left the season. Results that "
              + (stand ? "stand: " : "do not count any more: ") + std::to_string(played)
              + ". Matches that were " + (stand ? "awarded to its opponents: " : "called off: ")
              + std::to_string(left) + ".";
  decision<event> result;
  result.record(ruled(std::move(rules)));
  change_fixtures(now, std::move(changed), result);
  for (auto& x : awarded.fixtures())
    result.send(result_of(now, x));
  result.answer_with(changes_of(left, std::move(text)));
  remember_decision(now, message.team(), result);
  return go_on(now, std::move(result));
}

decided<event> fixture_manager::decide(const state& now, const SeasonClose& message,
                                       const header&) {
  if (auto wrong = check_season(now, message, {}, false))
    return tl::unexpected{*wrong};
  if (message.how() != AS_IT_STANDS && message.how() != ON_POINTS_PER_GAME
      && message.how() != WITHOUT_RESULT)
    return refuse(INVALID_ARGUMENT, "Say how the season ends: how is AS_IT_STANDS, "
                                    "ON_POINTS_PER_GAME or WITHOUT_RESULT.");
  const auto& pyramid = now.rules().pyramid();
  if (!pyramid.empty() && message.how() == WITHOUT_RESULT)
    return refuse(CONFLICT, "The pyramid " + pyramid
                              + " needs to know who moves; end the season "
                                "AS_IT_STANDS or ON_POINTS_PER_GAME.");
  auto has_played = [&now](const std::string& team) {
    return is_expelled(now.rules(), team) || std::ranges::any_of(now.fixtures(), [&team](auto& x) {
             return x.has_score() && (x.home() == team || x.away() == team);
           });
  };
  if (message.how() != WITHOUT_RESULT)
    for (auto& x : now.teams())
      if (!has_played(x.team()))
        return refuse(CONFLICT, x.name()
                                  + " has not played, so there can be no final table. Withdraw "
                                    "that team first, or end the season without a result.");
  auto rules = now.rules();
  rules.set_ending(message.how());
  rules.set_ending_reason(message.reason());
  event::Changed changed;
  for (auto& x : now.fixtures())
    if (is_league_match(x) && is_open(x))
      *changed.add_fixtures() = voided(
        x, SEASON_ENDED, message.reason().empty() ? "the season was ended" : message.reason());
  auto left = changed.fixtures_size();
  decision<event> result;
  result.record(ruled(std::move(rules)));
  change_fixtures(now, std::move(changed), result);
  result.answer_with(changes_of(left, "The season is over. Matches that are not played any more: "
                                        + std::to_string(left) + "."));
  remember_decision(now, {}, result);
  if (message.how() == WITHOUT_RESULT) {
    event fact;
    fact.set_completed(true);
    result.record(std::move(fact));
  }
  return go_on(now, std::move(result));
}

} // namespace touchline::actors
