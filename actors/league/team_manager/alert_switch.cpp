// The team manager knows a league's seasons, so it turns their alerts on and off.
#include "actors/league/team_manager/team_manager.hpp"

#include <set>
#include <string>
#include <utility>

namespace touchline::actors {

namespace {

PushWatch alert_watch(const std::string& league, const std::string& season, bool is_on) {
  PushWatch watch;
  watch.set_league(league);
  watch.set_season(season);
  watch.set_on(is_on);
  return watch;
}

} // namespace

decided<TeamManagerEvent> team_manager::decide(const state& league, const PushSwitch& message,
                                               const header&) {
  // Sorted, because the order of a Protobuf map differs between runs.
  std::set<std::pair<std::string, std::string>> all;
  for (const auto* seasons : {&league.seasons(), &league.earlier_seasons()})
    for (const auto& [key, season] : *seasons)
      all.emplace(key, season);
  for (const auto& cup : league.cups())
    all.emplace(cup.league(), cup.season());
  decision<event> result;
  result.events.emplace_back().set_alerts(message.on());
  for (const auto& [key, season] : all)
    result.send(alert_watch(key, season, message.on()));
  return result;
}

void team_manager::extend_alerts(const header& head, decision<event>& made) {
  for (const auto& x : made.events) {
    if (x.has_season_opened())
      made.send(alert_watch(x.season_opened().league(), x.season_opened().season(), true));
    if (x.has_cup_entered() && x.cup_entered().index() == 0)
      made.send(alert_watch(x.cup_entered().league(), x.cup_entered().season(), true));
    if (x.has_carried()) {
      PushCarry carry;
      carry.set_pyramid(head.key());
      carry.set_team(x.carried().team());
      carry.set_to_league(x.carried().to_league());
      carry.set_to_team(x.carried().to_team());
      made.send(std::move(carry));
    }
  }
}

} // namespace touchline::actors
