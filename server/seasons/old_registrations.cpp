#include "server/seasons/old_registrations.hpp"

#include "actors/league/league_values.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/cup_links.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>

namespace touchline::server {

namespace {

/// A registered team that is not in its division's fixture list.
struct idle_team {
  const Division* division = nullptr;
  std::string season;
  TeamRef team;
};

bool is_in_current_cup(optional_reads& reads, const std::string& division,
                       const std::string& team) {
  EnteredCupList question;
  question.set_league(division);
  const auto entered = reads.read<EnteredCups>(question);
  return std::ranges::any_of(entered.cups(), [&team](const EnteredCup& x) {
    return std::ranges::count(x.teams(), team) > 0;
  });
}

} // namespace

std::vector<TeamRetire> find_old_registrations(optional_reads& reads, const League& joined) {
  const auto identity = [](const Division& division, const TeamRef& team) {
    return std::pair{division.age_group(), actors::comparable_name(team.name())};
  };
  std::map<std::pair<std::string, std::string>, std::set<std::string_view>> plays_in;
  std::vector<idle_team> idle;
  for (const auto& division : joined.divisions()) {
    TeamList question;
    question.set_league(division.league());
    const auto registered = reads.read<Teams>(question);
    if (registered.season().empty())
      continue;
    const auto list
      = reads.of_season<FixtureList, FixtureListGet>(division.league(), registered.season());
    for (const auto& x : registered.teams())
      if (std::ranges::count(list.teams(), x.team(), &TeamRef::team) > 0)
        plays_in[identity(division, x)].insert(pyramid_of(division.league()));
      else
        idle.push_back({&division, registered.season(), x});
  }
  std::vector<TeamRetire> out;
  for (const auto& [division, season, team] : idle) {
    const auto& leagues = plays_in[identity(*division, team)];
    if (leagues.empty() || leagues.contains(pyramid_of(division->league())))
      continue;
    TeamGet question;
    question.set_league(division->league());
    question.set_team(team.team());
    // A team that has never played here is a new entry, and only shares the name.
    const auto last = reads.read<TeamDetails>(question).season();
    if (last.empty() || last == season || is_in_current_cup(reads, division->league(), team.team()))
      continue;
    auto& command = out.emplace_back();
    command.set_league(division->league());
    command.set_team(team.team());
    command.set_season(last);
  }
  return out;
}

} // namespace touchline::server
