#include "actors/league/team_manager/league_time_zone.hpp"

#include "actors/league/compatibility/old_states.hpp"
#include "actors/league/season_rules.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/pyramid.hpp"

namespace touchline::actors {

std::string league_time_zone(const TeamManagerState& state) {
  return state.time_zone().empty() ? division_with_time_zone(state).terms().time_zone()
                                   : state.time_zone();
}

std::string time_zone_for_league(const TeamManagerState& state, const SeasonRules& rules) {
  return state.divisions().empty() ? rules.time_zone() : std::string{time_zone_of(rules)};
}

void adopt_time_zone(const TeamManagerState& state, const std::string& division,
                     const std::string& time_zone, decision<TeamManagerEvent>& result) {
  if (time_zone.empty() || time_zone == state.time_zone())
    return;
  result.events.emplace_back().set_time_zone(time_zone);
  InfoTimeZoneSet message;
  message.set_league(std::string{pyramid_of(division)});
  message.set_time_zone(time_zone);
  result.send(std::move(message));
  for (const auto* cup : current_cups(state))
    send_time_zone(time_zone, *cup, result);
}

void send_time_zone(const std::string& time_zone, const EnteredCup& cup,
                    decision<TeamManagerEvent>& result) {
  if (time_zone.empty())
    return;
  SeasonConfigure message;
  message.set_league(cup.league());
  message.set_season(cup.season());
  message.mutable_terms()->set_time_zone(time_zone);
  result.send(std::move(message));
}

void follow_division_time_zone(const TeamManagerState& before, const header& head,
                               decision<TeamManagerEvent>& made) {
  if (made.events.empty() || !head.allows(4))
    return;
  const auto& first = made.events.front();
  if (!first.has_division_configured() && !before.time_zone().empty())
    return;
  // A copy, because recording an event moves the others.
  const auto division = first.has_division_configured() ? first.division_configured()
                                                        : division_with_time_zone(before);
  adopt_time_zone(before, division.league(), division.terms().time_zone(), made);
}

} // namespace touchline::actors
