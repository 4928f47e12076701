#include "actors/league/fixture_manager/departures.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>

namespace touchline::actors {

namespace {

/// Matches by their numbers.
using corrected_matches = std::map<uint32_t, Fixture>;

const Withdrawal* find_withdrawal(const SeasonRules& rules, const std::string& team) {
  const auto at = std::ranges::find(rules.withdrawn(), team, &Withdrawal::team);
  return at == rules.withdrawn().end() ? nullptr : &*at;
}

Fixture without_departure(Fixture match) {
  if (is_held_by_departure(match)) {
    match.clear_score();
    reopen(match);
  }
  return match;
}

/// Whether a team has left by `rules` but not by `other`.
bool has_departure_beyond(const SeasonRules& rules, const SeasonRules& other) {
  const auto is_beyond = [&other](const std::string& team) { return !has_departed(other, team); };
  return std::ranges::any_of(rules.withdrawn(), is_beyond, &Withdrawal::team)
         || std::ranges::any_of(rules.moved(), is_beyond);
}

const Fixture& present_match(const FixtureManagerState& next, const corrected_matches& corrected,
                             int place) {
  const auto at = corrected.find(next.fixtures(place).number());
  return at == corrected.end() ? next.fixtures(place) : at->second;
}

/// The number of meetings may have changed while a team was away.
void correct_meetings(const FixtureManagerState& now, const FixtureManagerState& next,
                      const departure_rule& rule, corrected_matches& corrected) {
  FixtureManagerEvent::Changed returning;
  for (int i = 0; i < now.fixtures_size(); ++i)
    *returning.add_fixtures() = present_match(next, corrected, i);
  for (const auto further = matches_for_return(now, next.rules(), returning);
       const auto& x : further.fixtures())
    corrected[x.number()] = rule.required(x);
}

/// Postpones the returning matches whose place in the list a replacement team has taken.
void give_up_taken_dates(const FixtureManagerState& now, const FixtureManagerState& next,
                         corrected_matches& corrected) {
  const auto booking = [](const std::string& team, const Fixture& x) {
    return std::array<std::string_view, 4>{team, x.date(), x.time(), x.round()};
  };
  std::set<std::array<std::string_view, 4>> taken;
  for (const auto& x : now.fixtures())
    if (is_scheduled(x) && x.cause() == TEAM_MOVED)
      taken.insert({booking(x.home(), x), booking(x.away(), x)});
  for (int i = 0; i < now.fixtures_size(); ++i) {
    const auto& x = present_match(next, corrected, i);
    if (!is_held_by_departure(now.fixtures(i)) || !is_scheduled(x)
        || !(taken.contains(booking(x.home(), x)) || taken.contains(booking(x.away(), x))))
      continue;
    auto& match = corrected.try_emplace(x.number(), x).first->second;
    remember_listed_slot(match);
    postpone(match);
  }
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

FixtureManagerEvent::Changed matches_for_departures(const FixtureManagerState& now,
                                                    const FixtureManagerState& next) {
  const auto is_team_back = has_departure_beyond(now.rules(), next.rules());
  const auto is_about_all = is_team_back || has_departure_beyond(next.rules(), now.rules());
  const departure_rule rule{next};
  corrected_matches corrected;
  for (int i = 0; i < next.fixtures_size(); ++i) {
    const auto& x = next.fixtures(i);
    const auto is_changed = i >= now.fixtures_size() || x.revision() != now.fixtures(i).revision();
    // Older releases kept the cause of a match that was removed by hand.
    if (x.state() == REMOVED ? !is_about_all || !is_struck(now.rules(), x)
                             : !is_about_all && !is_changed)
      continue;
    if (auto required = rule.required(x); required.SerializeAsString() != x.SerializeAsString())
      corrected.emplace(x.number(), std::move(required));
  }
  if (is_team_back) {
    correct_meetings(now, next, rule, corrected);
    give_up_taken_dates(now, next, corrected);
  }
  FixtureManagerEvent::Changed result;
  for (auto& [number, match] : corrected) {
    match.set_revision(next.fixtures(static_cast<int>(number) - 1).revision() + 1);
    *result.add_fixtures() = std::move(match);
  }
  return result;
}

void record_consequences(FixtureManagerState& next, const FixtureManagerEvent::Changed& matches,
                         decision<FixtureManagerEvent>& result) {
  if (matches.fixtures().empty())
    return;
  record_meetings(next, matches, result);
  result.events.back().set_follows_departures(true);
  apply_fact(next, result.events.back());
}

} // namespace touchline::actors
