#include "actors/league/fixture_manager/departures.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

const Withdrawal* find_withdrawal(const SeasonRules& rules, const std::string& team) {
  const auto at = std::ranges::find(rules.withdrawn(), team, &Withdrawal::team);
  return at == rules.withdrawn().end() ? nullptr : &*at;
}

Fixture without_departure(Fixture match) {
  if (is_held_by_departure(match))
    cancel_walkover(match);
  return match;
}

} // namespace

bool has_departed(const SeasonRules& rules, const std::string& team) {
  return find_withdrawal(rules, team) != nullptr || std::ranges::count(rules.moved(), team) > 0;
}

bool is_withdrawal_walkover(const Fixture& match) {
  return match.has_score() && match.cause() == TEAM_WITHDREW;
}

bool is_held_by_departure(const Fixture& match) {
  return is_withdrawal_walkover(match)
         || (is_void(match) && (match.cause() == TEAM_WITHDREW || match.cause() == TEAM_MOVED));
}

bool is_unplayed_season(const FixtureManagerState& season) {
  return std::ranges::none_of(season.fixtures(), has_own_result);
}

departure_rule::departure_rule(const FixtureManagerState& season, bool may_unlist)
  : season_{season},
    unlists_{may_unlist && !season.rules().cup() && is_unplayed_season(season)} {}

bool departure_rule::is_struck_off(const std::string& team) const {
  const auto* withdrawal = find_withdrawal(season_.rules(), team);
  return withdrawal ? !withdrawal->results_stand() : has_departed(season_.rules(), team);
}

std::string departure_rule::reason_of(const std::string& team) const {
  const auto* withdrawal = find_withdrawal(season_.rules(), team);
  if (!withdrawal)
    return {};
  return team_name_in(season_.teams(), team) + " withdrew"
         + (withdrawal->reason().empty() ? "" : ": " + withdrawal->reason());
}

Fixture departure_rule::cancelled(Fixture match, const std::string& team) const {
  if (is_void(match) && is_struck_off(match.cause_team()))
    return match;
  if (is_open(match))
    mark_abandonment(match);
  if (!is_void(match))
    match.set_state(unlists_ ? REMOVED : VOID);
  match.clear_score();
  match.set_cause(find_withdrawal(season_.rules(), team) ? TEAM_WITHDREW : TEAM_MOVED);
  match.set_cause_team(team);
  match.set_reason(reason_of(team));
  return match;
}

Fixture departure_rule::required(Fixture match) const {
  if (is_knockout(match) || !(is_open(match) || is_held_by_departure(match)))
    return match;
  for (const auto& team : {match.home(), match.away()})
    if (is_struck_off(team))
      return cancelled(std::move(match), team);
  const auto& withdrawn = season_.rules().withdrawn();
  const auto first = std::ranges::find_if(withdrawn, [&match](const Withdrawal& x) {
    return x.team() == match.home() || x.team() == match.away();
  });
  if (first == withdrawn.end())
    return without_departure(std::move(match));
  if (is_withdrawal_walkover(match) && match.cause_team() == first->team())
    return match;
  match = without_departure(std::move(match));
  award_walkover(match, match.home() == first->team() ? TO_AWAY : TO_HOME, first->team(),
                 reason_of(first->team()));
  return match;
}

FixtureManagerEvent::Changed departure_rule::open_matches_of(const std::string& team) const {
  FixtureManagerEvent::Changed result;
  for (const auto& x : season_.fixtures())
    if ((x.home() == team || x.away() == team) && is_open(x) && !is_knockout(x))
      (*result.add_fixtures() = required(x)).set_revision(x.revision() + 1);
  return result;
}

} // namespace touchline::actors
