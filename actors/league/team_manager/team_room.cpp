#include "actors/league/team_manager/team_room.hpp"

#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/team_index.hpp"

#include <algorithm>

namespace touchline::actors {

size_t team_limit(const header& head) {
  return head.allows(3) ? max_known_teams : max_unindexed_teams;
}

std::optional<phrase> check_division_room(const std::string& division, size_t present,
                                          size_t added) {
  if (added == 0 || present + added <= max_league_teams)
    return std::nullopt;
  return phrase(
    "team.division-limit",
    "A division can have at most {limit} teams. {division, division} has {present}, "
    "and this would add {added}. Move or remove the teams that no longer play there.",
    {{"limit", max_league_teams}, {"division", division}, {"present", present}, {"added", added}});
}

std::optional<phrase> check_league_room(size_t present, size_t added, size_t limit) {
  if (added == 0 || present + added <= limit)
    return std::nullopt;
  return phrase("team.league-limit",
                "A league can have at most {limit} teams, including former teams. This one has "
                "{present}, and this would add {added}. {upgrading, select, true {Ask the server's "
                "operator to finish the upgrade, which raises the limit.} other {Put the new teams "
                "in another league.}}",
                {{"limit", limit},
                 {"present", present},
                 {"added", added},
                 {"upgrading", limit < max_known_teams}});
}

std::optional<phrase> check_alias_room(const std::string& team_name, size_t present, size_t added) {
  if (present + added <= max_aliases)
    return std::nullopt;
  return phrase(
    "team.too-many-aliases",
    "A team can have at most {limit} alternative names. {team} have {present}, and this would add "
    "{added}. Remove the names that are no longer used.",
    {{"limit", max_aliases}, {"team", team_name}, {"present", present}, {"added", added}});
}

LeagueSize league_size(const TeamManagerState& state, const LeagueSizeGet& question, size_t limit) {
  LeagueSize size;
  for (const auto& [key, season] : state.seasons())
    size.add_divisions(key);
  std::ranges::sort(*size.mutable_divisions());
  const auto cups = cup_keys(state);
  size.mutable_cups()->Add(cups.begin(), cups.end());
  size.set_teams(static_cast<uint32_t>(state.teams_size()));
  size.set_max_teams(static_cast<uint32_t>(limit));
  size.set_unknown_teams(static_cast<uint32_t>(std::ranges::count_if(
    question.teams(), [&state](const std::string& key) { return !find_team(state, key); })));
  return size;
}

} // namespace touchline::actors
