// A team's stable addresses keep working after a rollover has moved it into a league that its own
// had joined.
#pragma once

#include "messages/league/clubs/teams.hpp"

#include <optional>
#include <string>

namespace touchline::server {

/// How many moves are followed from one address. After that, the team's last season there is shown.
inline constexpr int max_followed_moves = 8;

inline TeamGet team_request(const std::string& league, const std::string& team) {
  TeamGet out;
  out.set_league(league);
  out.set_team(team);
  return out;
}

/// The request for the team in its next league, or nothing. `moves` have been followed already.
inline std::optional<TeamGet> moved_team(const TeamDetails& team, int moves) {
  if (team.moved_to_team().empty() || moves >= max_followed_moves)
    return std::nullopt;
  return team_request(team.moved_to_league(), team.moved_to_team());
}

} // namespace touchline::server
