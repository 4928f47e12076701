#include "server/imports/import_teams.hpp"

#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <map>

namespace touchline::nodes {

namespace {

league::season_pairings pairings_of(const league::season_file& file, const FixtureList& list,
                                    const std::vector<league::league_team>& teams) {
  league::season_pairings out;
  for (const auto& x : file.matches)
    out.of_file.push_back({x.date.to_string(), x.home, x.away});
  std::map<std::string, size_t> places;
  for (size_t i = 0; i < teams.size(); ++i)
    places[teams[i].key] = i;
  for (const auto& x : list.fixtures())
    if (places.contains(x.home()) && places.contains(x.away()))
      out.of_league.push_back({x.date(), places[x.home()], places[x.away()]});
  return out;
}

void create_team(const std::string& key, const std::string& name, season_update& plan) {
  auto& message = plan.teams.emplace_back();
  message.set_team(key);
  message.set_name(name);
  plan.report.new_teams.push_back(name);
}

void send_aliases(const std::string& key, const std::vector<std::string>& names,
                  season_update& plan) {
  if (names.empty())
    return;
  auto& message = plan.aliases.emplace_back();
  message.set_team(key);
  message.mutable_add()->Add(names.begin(), names.end());
}

} // namespace

std::vector<league::league_team> league_teams(const std::optional<Aliases>& teams) {
  std::vector<league::league_team> out;
  if (teams)
    for (const auto& x : teams->teams())
      out.push_back({x.team(), x.name(), {x.aliases().begin(), x.aliases().end()}});
  return out;
}

std::vector<league::league_team> league_teams(const known_season& known) {
  auto out = league_teams(known.teams);
  std::set<std::string> keys;
  for (const auto& x : out)
    keys.insert(x.key);
  if (known.list)
    for (const auto& x : known.list->teams())
      if (!keys.contains(x.team()))
        out.push_back({x.team(), x.name(), {}});
  return out;
}

std::string take_free_key(const std::string& key, std::set<std::string>& keys) {
  auto out = key;
  for (auto copy = 2; !keys.insert(out).second; ++copy)
    out = key + '-' + std::to_string(copy);
  return out;
}

void add_aliases(const league::season_team& own, const league::league_team& known,
                 season_update& plan) {
  auto names = own.aliases;
  names.insert(names.begin(), own.name);
  std::erase_if(names, [&known](const std::string& x) {
    return x == known.name || std::ranges::count(known.aliases, x) > 0;
  });
  for (const auto& name : names)
    plan.report.other_names.push_back(reported_other_name(name, known.name));
  send_aliases(known.key, names, plan);
}

void plan_teams(league::season_file& file, const known_season& known, const import_choice& choice,
                season_update& plan) {
  const auto teams = league_teams(known);
  const auto registered = known.teams ? static_cast<size_t>(known.teams->teams_size()) : 0;
  const auto& list = known.list ? *known.list : FixtureList::default_instance();
  auto matches
    = league::match_teams(file.teams, teams, choice.teams, pairings_of(file, list, teams));
  // A replay asks nobody: in a new season, a club that may be another one is a club of its own.
  if (choice.own_league && !known.list && choice.teams.empty()) {
    for (const auto& x : matches.questions)
      plan.report.notes.push_back(reported_new_team(x));
  } else {
    plan.report.questions = std::move(matches.questions);
    plan.report.team_questions = std::move(matches.choices);
  }
  for (const auto& x : (known.teams ? *known.teams : Aliases::default_instance()).teams())
    if (!x.former())
      plan.registered.push_back(x.team());
  std::set<std::string> keys;
  for (const auto& x : teams)
    keys.insert(x.key);
  for (size_t i = 0; i < file.teams.size(); ++i) {
    auto& team = file.teams[i];
    if (const auto at = matches.teams[i]; at) {
      team.key = teams[*at].key;
      if (*at >= registered || !known.teams)
        continue;
      add_aliases(team, teams[*at], plan);
      if (known.teams->teams(static_cast<int>(*at)).former()
          && std::ranges::count(list.teams(), team.key, &TeamRef::team) == 0)
        create_team(team.key, teams[*at].name, plan);
    } else {
      team.key = take_free_key(team.key, keys);
      create_team(team.key, team.name, plan);
      send_aliases(team.key, team.aliases, plan);
    }
  }
}

} // namespace touchline::nodes
