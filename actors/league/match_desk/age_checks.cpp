#include "actors/league/match_desk/age_checks.hpp"

#include "actors/league/age_limits.hpp"
#include "actors/league/match_desk/desk_links.hpp"
#include "messages/league/competitions/youth.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

namespace {

/// The teams that have been told the desk's limits.
std::set<std::string> watched_teams(const MatchDeskState& desk) {
  std::set<std::string> teams;
  if (!desk.known() || !desk.rules().has_age_limits())
    return teams;
  for (const auto& match : desk.matches())
    teams.insert({match.fixture().home(), match.fixture().away()});
  if (const auto* cup = own_cup(desk))
    teams.insert(cup->teams().begin(), cup->teams().end());
  teams.erase(std::string{});
  return teams;
}

bool are_same_limits(const AgeLimits& a, const AgeLimits& b) {
  return a.under() == b.under() && a.over() == b.over() && a.cut_off() == b.cut_off();
}

} // namespace

team_ages::team_ages(const MatchDeskState& desk, const std::string& team)
  : has_limits_{desk.rules().has_age_limits()} {
  if (!has_limits_)
    return;
  const auto stored = std::ranges::find(desk.ages(), team, &AgeChecked::team);
  if (stored != desk.ages().end() && are_same_limits(stored->limits(), desk.rules().age_limits()))
    checked_ = &*stored;
  else
    is_pending_ = watched_teams(desk).contains(team);
}

AgeFinding team_ages::finding(const std::string& player) const {
  if (!has_limits_ || is_pending_)
    return WITHIN_LIMITS;
  const auto known = std::ranges::find(players(), player, &PlayerAge::player);
  return known == players().end() ? NO_DATE_OF_BIRTH : known->finding();
}

Registration team_ages::shown(Registration stored) const {
  const auto present = finding(stored.player());
  stored.set_dispensation(stored.dispensation() && stored.age() == present);
  stored.set_age(present);
  return stored;
}

bool needs_dispensation(const Registration& shown) {
  return shown.age() != WITHIN_LIMITS && !shown.dispensation();
}

bool may_change_age_watches(const MatchDeskState& before, const MatchDeskEvent& event) {
  return event.ruled().has_age_limits()
         || (before.rules().has_age_limits()
             && (event.has_ruled() || event.has_told() || event.has_linked()));
}

void update_age_watches(const MatchDeskState& before, const MatchDeskState& after,
                        decision<MatchDeskEvent>& result) {
  const auto is_for_youth
    = [](const MatchDeskState& x) { return x.known() && is_youth(x.rules().age_limits()); };
  if (is_for_youth(before) != is_for_youth(after)) {
    YouthMark mark;
    mark.set_league(after.league());
    mark.set_season(after.season());
    mark.set_youth(is_for_youth(after));
    result.send(std::move(mark));
  }
  const auto was_watched = watched_teams(before);
  const auto is_watched = watched_teams(after);
  const auto has_same_limits
    = are_same_limits(before.rules().age_limits(), after.rules().age_limits());
  auto teams = was_watched;
  teams.insert(is_watched.begin(), is_watched.end());
  for (const auto& team : teams) {
    if (has_same_limits && was_watched.contains(team) && is_watched.contains(team))
      continue;
    AgeWatch watch;
    watch.set_league(after.league());
    watch.set_season(after.season());
    watch.set_team(team);
    if (is_watched.contains(team))
      *watch.mutable_limits() = after.rules().age_limits();
    result.send(std::move(watch));
  }
}

void store_ages(const AgeChecked& checked, MatchDeskState& desk) {
  auto& all = *desk.mutable_ages();
  if (const auto old = std::ranges::find(all, checked.team(), &AgeChecked::team); old != all.end())
    all.erase(old);
  if (!checked.has_limits())
    return;
  *all.Add() = checked;
  std::ranges::sort(all, {}, &AgeChecked::team);
}

} // namespace touchline::actors
