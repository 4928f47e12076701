#include "server/seasons/season_focus.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/administration/league_size.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/matches/grounds.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/reads/team_manager_reads.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::server {

namespace {

/// Teams by id, and grounds by name or ID.
struct teams_and_grounds {
  std::set<std::string> teams;
  std::set<std::string> grounds;

  explicit teams_and_grounds(const season_focus& focus)
    : teams{focus.teams.begin(), focus.teams.end()},
      grounds{focus.grounds.begin(), focus.grounds.end()} {}

  void add(const std::string& pyramid, const std::string& league, const Fixture& match) {
    for (const auto* team : {&match.home(), &match.away()})
      if (!team->empty())
        teams.insert(team_id(pyramid, league, *team));
    for (const auto* ground : {&match.ground(), &match.ground_id()})
      if (!ground->empty())
        grounds.insert(*ground);
  }

  void add(const std::string& pyramid, const FixtureList& list) {
    for (const auto& x : list.teams())
      teams.insert(team_id(pyramid, list.league(), x.team()));
    for (const auto& x : list.fixtures())
      add(pyramid, list.league(), x);
  }

  Grounds read_grounds(optional_reads& reads, const std::string& pyramid) const {
    if (teams.empty() && grounds.empty())
      return {};
    GroundList question;
    question.mutable_teams()->Add(teams.begin(), teams.end());
    question.mutable_grounds()->Add(grounds.begin(), grounds.end());
    return reads.of_league<Grounds>(pyramid, std::move(question));
  }
};

teams_and_grounds read_focus(optional_reads& reads, const std::string& pyramid,
                             const std::string& season, const season_focus& focus,
                             const std::vector<std::string>& keys) {
  teams_and_grounds used{focus};
  for (const auto& key : keys) {
    auto list = reads.of_season<FixtureList, FixtureListGet>(key, season);
    if (list.teams().empty()) {
      TeamList registered;
      registered.set_league(key);
      *list.mutable_teams() = reads.read<Teams>(std::move(registered)).teams();
      list.set_league(key);
    }
    if (std::ranges::count(focus.competitions, key) > 0)
      used.add(pyramid, list);
    for (const auto& x : focus.matches) {
      if (x.league() != key)
        continue;
      used.add(pyramid, key, x.after());
      if (const auto stored
          = std::ranges::find(list.fixtures(), x.after().number(), &Fixture::number);
          stored != list.fixtures().end())
        used.add(pyramid, key, *stored);
    }
  }
  return used;
}

NeighbourList neighbour_question(optional_reads& reads, const std::string& pyramid,
                                 const std::string& season, teams_and_grounds used) {
  const auto grounds = used.read_grounds(reads, pyramid);
  for (const auto& x : grounds.grounds()) {
    used.teams.insert(x.teams().begin(), x.teams().end());
    used.grounds.insert(x.name());
  }
  NeighbourList question;
  question.set_league(pyramid);
  question.set_season(season);
  question.mutable_teams()->Add(used.teams.begin(), used.teams.end());
  question.mutable_grounds()->Add(used.grounds.begin(), used.grounds.end());
  return question;
}

/// The described divisions in their order, then the others by tier, then the cups.
std::vector<std::string> all_competitions(const League& described, LeagueSize size) {
  std::vector<std::string> keys;
  std::set<std::string_view> listed;
  for (const auto& x : described.divisions()) {
    keys.push_back(x.league());
    listed.insert(x.league());
  }
  auto& divisions = *size.mutable_divisions();
  // The keys differ only in their numbers, and come sorted as text.
  std::stable_sort(divisions.pointer_begin(), divisions.pointer_end(),
                   [](const auto* a, const auto* b) { return a->size() < b->size(); });
  for (const auto* stored : {&size.divisions(), &size.cups()})
    for (const auto& key : *stored)
      if (listed.insert(key).second)
        keys.push_back(key);
  return keys;
}

} // namespace

std::optional<league_part> choose_part(optional_reads& reads, const League& described,
                                       const std::string& season, const season_focus& focus) {
  const auto& pyramid = described.pyramid();
  LeagueSizeGet question;
  question.set_league(pyramid);
  auto size = reads.read<LeagueSize>(question);
  // The question was refused, and the league is too large to be read whole.
  const auto uses_store = size.max_teams() == 0 && !reads.failure()
                          && std::cmp_greater(described.divisions_size(), max_read_competitions);
  if (uses_store)
    size = stored_league_size(reads.access(), question).value_or(size);
  const auto all = all_competitions(described, std::move(size));
  if (all.size() <= max_read_competitions)
    return std::nullopt;
  league_part part{.keys = {}, .total = all.size()};
  const auto add = [&part](const std::string& key) {
    if (std::ranges::count(part.keys, key) > 0)
      return;
    if (part.keys.size() < max_read_competitions)
      part.keys.push_back(key);
    else
      part.is_cut = true;
  };
  if (focus.is_empty()) {
    std::ranges::for_each(all, add);
    return part;
  }
  // The caller has been allowed to read only this league and those that have joined it.
  auto tenants = actors::member_pyramids(described);
  tenants.push_back(pyramid);
  const auto add_own = [&](const std::string& key) {
    if (!check_key(field_names::division_key, key)
        && std::ranges::count(tenants, pyramid_of(key)) > 0)
      add(key);
  };
  std::ranges::for_each(focus.competitions, add_own);
  for (const auto& x : focus.matches)
    add_own(x.league());
  const auto nearby = neighbour_question(reads, pyramid, season,
                                         read_focus(reads, pyramid, season, focus, part.keys));
  const auto related
    = uses_store ? stored_neighbours(reads.access(), nearby) : reads.read<Neighbours>(nearby);
  if (related)
    std::ranges::for_each(related->leagues(), add);
  else
    part.is_cut = true;
  // The league's team manager does not know the teams of joined divisions.
  for (const auto& x : described.divisions())
    if (actors::is_joined(described, x))
      add(x.league());
  return part;
}

Grounds read_used_grounds(optional_reads& reads, const std::string& pyramid,
                          const std::vector<const FixtureList*>& lists, const season_focus& focus) {
  teams_and_grounds used{focus};
  for (const auto* list : lists)
    used.add(pyramid, *list);
  for (const auto& x : focus.matches)
    used.add(pyramid, x.league(), x.after());
  return used.read_grounds(reads, pyramid);
}

} // namespace touchline::server
