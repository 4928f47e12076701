// Answers league.size and league.neighbours.
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_manager.hpp"

#include <algorithm>
#include <set>

namespace touchline::actors {

decided<TeamManagerEvent> team_manager::decide(const state& now, const LeagueSizeGet& message,
                                               const header& head) {
  return decision<event>{}.answer_with(league_size(now, message, team_limit(head)));
}

decided<TeamManagerEvent> team_manager::decide(const state& now, const NeighbourList& message,
                                               const header&) {
  return decision<event>{}.answer_with(league_neighbours(now, message));
}

Neighbours league_neighbours(const TeamManagerState& now, const NeighbourList& message) {
  std::set<std::string> keys;
  std::set<std::string> grounds{message.grounds().begin(), message.grounds().end()};
  std::set<std::string> teams{message.teams().begin(), message.teams().end()};
  for (const auto& key : message.teams())
    if (const auto* team = find_team(now, key)) {
      keys.insert(team->league());
      grounds.insert(team->stadium());
    }
  grounds.erase("");
  for (const auto& ground : grounds)
    for (const auto* team : teams_at(now, ground)) {
      keys.insert(team->league());
      teams.insert(team->team());
    }
  for (const auto& cup : now.cups())
    if (cup.season() == message.season()
        && std::ranges::any_of(cup.teams(), [&teams](const auto& x) { return teams.contains(x); }))
      keys.insert(cup.league());
  Neighbours reply;
  reply.mutable_leagues()->Add(keys.begin(), keys.end());
  return reply;
}

} // namespace touchline::actors
