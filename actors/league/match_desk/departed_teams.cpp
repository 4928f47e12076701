#include "actors/league/match_desk/departed_teams.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

const std::string& continuing_team(const MatchDeskState& desk, const std::string& team) {
  const auto* key = &team;
  for (const auto& merger : desk.departed().mergers())
    if (merger.duplicate() == *key)
      key = &merger.team();
  return *key;
}

std::vector<DepartedTeams::Team> teams_that_left(const MatchDeskState& desk) {
  if (desk.matches().empty() || !desk.tie_rules().empty())
    return {};
  std::vector<DepartedTeams::Team> left{desk.departed().left().begin(),
                                        desk.departed().left().end()};
  std::set<std::string> absent;
  for (const auto& carry : desk.carried())
    for (const auto& x : carry.suspensions())
      absent.insert(continuing_team(desk, x.team()));
  for (const auto& x : desk.suspensions())
    if (!x.carried_from().empty())
      absent.insert(continuing_team(desk, x.team()));
  for (const auto& match : desk.matches()) {
    absent.erase(match.fixture().home());
    absent.erase(match.fixture().away());
  }
  for (const auto& team : absent)
    if (!division_after_move(desk, team)
        && !std::ranges::contains(left, team, &DepartedTeams::Team::team))
      left.emplace_back().set_team(team);
  return left;
}

const std::string* division_after_move(const MatchDeskState& desk, const std::string& team) {
  const auto& all = desk.link().moved_teams();
  const auto at = std::ranges::find(all, team, &MovedTeam::team);
  return at == all.end() || at->divisions().empty() ? nullptr : &*at->divisions().rbegin();
}

} // namespace touchline::actors
