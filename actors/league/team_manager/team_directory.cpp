// Answers team.directory.
#include "actors/league/team_manager/league_time_zone.hpp"
#include "actors/league/team_manager/team_limits.hpp"
#include "actors/league/team_manager/team_manager.hpp"

namespace touchline::actors {

decided<TeamManagerEvent> team_manager::decide(const state& present, const TeamDirectoryGet&,
                                               const header&) {
  if (present.teams_size() > max_directory_teams)
    return refuse(TOO_LARGE, phrase("team.directory-too-large",
                                    "This is available only for a league with at most {most} "
                                    "teams, including former ones.",
                                    {{"most", max_directory_teams}}));
  LeagueTeamList reply;
  reply.set_time_zone(league_time_zone(present));
  for (const auto& x : present.teams()) {
    auto& listed = *reply.add_teams();
    listed.set_team(x.team());
    listed.set_name(x.name());
    listed.set_league(x.league());
    listed.set_left(x.relegated());
    listed.set_guest(x.guest());
  }
  return decision<event>{}.answer_with(reply);
}

} // namespace touchline::actors
