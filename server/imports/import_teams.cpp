#include "server/imports/import_teams.hpp"

#include "server/imports/reports/report_phrases.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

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

/// `key`, numbered if it is among `keys`. Adds it to them.
std::string take_free_key(const std::string& key, std::set<std::string>& keys) {
  auto out = key;
  for (auto copy = 2; !keys.insert(out).second; ++copy)
    out = key + '-' + std::to_string(copy);
  return out;
}

void create_team(const std::string& key, const std::string& name, season_update& plan) {
  auto& message = plan.teams.emplace_back();
  message.set_team(key);
  message.set_name(name);
  plan.report.new_teams.push_back(name);
}

/// Plans to remember the file's names for a team that the league does not know yet.
void add_aliases(const league::season_team& own, const league::league_team& known, bool is_reported,
                 season_update& plan) {
  TeamAlias message;
  message.set_team(known.key);
  auto names = own.aliases;
  names.insert(names.begin(), own.name);
  for (const auto& name : names) {
    if (name == known.name || std::ranges::count(known.aliases, name) > 0)
      continue;
    message.add_add(name);
    if (is_reported)
      plan.report.other_names.push_back(phrase("import.other-name", "{name} is treated as {team}",
                                               {{"name", name}, {"team", known.name}}));
  }
  if (!message.add().empty())
    plan.aliases.push_back(std::move(message));
}

} // namespace

std::vector<league::league_team> league_teams(const known_season& known) {
  std::vector<league::league_team> out;
  std::set<std::string> keys;
  for (const auto& x : (known.teams ? *known.teams : Aliases::default_instance()).teams()) {
    out.push_back({x.team(), x.name(), {x.aliases().begin(), x.aliases().end()}});
    keys.insert(x.team());
  }
  if (known.list)
    for (const auto& x : known.list->teams())
      if (!keys.contains(x.team()))
        out.push_back({x.team(), x.name(), {}});
  return out;
}

season_update begin_plan(league::season_file& file, const import_target& target,
                         const known_season& known, const import_choice& choice,
                         const std::string& file_name) {
  season_update plan;
  plan.league = target.league;
  plan.season = target.season;
  plan.league_name = known.list ? known.list->league_name() : file.league;
  plan.record.set_file(file_name);
  plan.fixtures_before = plan.fixtures_after
    = known.imports ? static_cast<uint32_t>(known.imports->fixtures_size()) : 0;
  plan.report.notes = file.notes;
  plan.report.notes.insert(plan.report.notes.end(), choice.notes.begin(), choice.notes.end());
  plan.report.left_out = file.left_out;
  const auto teams = league_teams(known);
  const auto registered = known.teams ? static_cast<size_t>(known.teams->teams_size()) : 0;
  const auto& list = known.list ? *known.list : FixtureList::default_instance();
  auto matches
    = league::match_teams(file.teams, teams, choice.teams, pairings_of(file, list, teams));
  // A replay asks nobody: in a new season, a club that may be another one is a club of its own.
  if (choice.own_league && (!known.list || file.cup) && choice.teams.empty()) {
    for (const auto& x : matches.questions)
      plan.report.notes.push_back(reported_new_team(x));
  } else {
    plan.report.questions = std::move(matches.questions);
    plan.report.team_questions = std::move(matches.choices);
  }
  std::set<std::string> keys;
  for (const auto& x : teams)
    keys.insert(x.key);
  for (size_t i = 0; i < file.teams.size(); ++i) {
    auto& team = file.teams[i];
    if (const auto at = matches.teams[i]; at) {
      team.key = teams[*at].key;
      if (*at >= registered || !known.teams)
        continue;
      add_aliases(team, teams[*at], true, plan);
      if (known.teams->teams(static_cast<int>(*at)).former()
          && std::ranges::count(list.teams(), team.key, &TeamRef::team) == 0)
        create_team(team.key, teams[*at].name, plan);
    } else {
      team.key = take_free_key(team.key, keys);
      create_team(team.key, team.name, plan);
      add_aliases(team, {team.key, team.name, {}}, file.cup != nullptr, plan);
    }
  }
  return plan;
}

} // namespace touchline::server
