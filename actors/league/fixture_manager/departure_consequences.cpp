// Corrects the matches after a decision, for the teams that have left or are back.
#include "actors/league/fixture_manager/departures.hpp"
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
