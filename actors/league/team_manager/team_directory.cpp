// Answers team.directory.
#include "actors/league/team_manager/league_time_zone.hpp"
#include "actors/league/team_manager/team_limits.hpp"
#include "actors/league/team_manager/team_manager.hpp"

#include <set>
#include <string_view>

namespace touchline::actors {

decided<TeamManagerEvent> team_manager::decide(const state& present,
                                               const TeamDirectoryGet& message, const header&) {
  if (present.teams_size() > max_directory_teams)
    return refuse(TOO_LARGE, phrase("team.directory-too-large",
                                    "This is available only for a league with at most {most} "
                                    "teams, including former ones.",
                                    {{"most", max_directory_teams}}));
  LeagueTeamList reply;
  reply.set_time_zone(league_time_zone(present));
  const std::set<std::string_view> wanted{message.teams().begin(), message.teams().end()};
  reply.set_partial(!wanted.empty());
  for (const auto& x : present.teams()) {
    if (reply.partial() && !wanted.contains(x.team()))
      continue;
    auto& listed = *reply.add_teams();
    listed.set_team(x.team());
    listed.set_name(x.name());
    listed.set_league(x.league());
    listed.set_left(x.relegated());
    listed.set_guest(x.guest());
    const auto season = present.seasons().find(x.league());
    listed.set_awaits_season(
      !x.after_season().empty()
      && (season == present.seasons().end() || season->second == x.after_season()));
  }
  return decision<event>{}.answer_with(reply);
}

} // namespace touchline::actors
