#include "server/routes/site/league_directory.hpp"

#include "actors/league/club_manager/club_manager.pb.h"
#include "actors/league/team_manager/team_manager.pb.h"
#include "league/names/team_names.hpp"
#include "messages/league/privacy/disclosure.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/record.pb.h"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace touchline::front {

namespace {

std::string searchable_words(std::string_view name) {
  std::string out;
  for (const auto& word : league::name_words(name))
    out.append(" ").append(word);
  return out;
}

/// A comma sorts before a hyphen, and both sort before every letter and digit.
std::string directory_order_of(const directory_league& league, const directory_entry& x) {
  auto out = x.team.empty()
               ? fmt::format("league{},{}", x.words, league.pyramid)
               : fmt::format("team{},{},{},{}", x.words, league.self.words, league.pyramid, x.team);
  std::ranges::replace(out, ' ', '-');
  return out;
}

bool changes_listed_teams(const std::string& bytes) {
  actors::TeamManagerEvent x;
  return !x.ParseFromString(bytes)
         || !(x.has_resized() || x.has_reserved() || x.has_cup_entered() || x.has_cup_removed());
}

/// Calls `visit(words, word, value)` with every place where an index holds a part of a league.
template <class Visit>
void visit_postings(word_index& index, const directory_league& league, Visit visit) {
  const auto each_word = [&visit](auto& map, const std::string& words, const auto* value) {
    for (std::size_t begin = 0; begin < words.size();) {
      const auto end = std::min(words.find(' ', begin + 1), words.size());
      visit(map, words.substr(begin + 1, end - begin - 1), value);
      begin = end;
    }
  };
  each_word(index.names, league.self.words, &league.self);
  for (const auto& team : league.teams)
    each_word(index.names, team.words + team.club_words, &team);
  each_word(index.contexts, league.self.words + league.joined_words, &league);
  for (const auto& x : league.competitions)
    each_word(index.contexts, x.words, &league);
}

} // namespace

league_directory::league_directory(model_keeper& keeper, league_index& index)
  : read_model{keeper, {"team-manager", "club-manager"}},
    index_{index} {
  index.observe([this](const std::string& key) {
    if (!key.empty())
      mark_stale(key);
  });
}

bool league_directory::refresh_league(const std::string& pyramid) {
  return index_.listing_of(pyramid) && refresh(pyramid);
}

const directory_league* league_directory::find(const std::string& pyramid,
                                               const league_rights& rights) const {
  const auto found = leagues_.find(pyramid);
  return found != leagues_.end() && rights.may_read(pyramid, found->second.audience)
           ? &found->second
           : nullptr;
}

std::string league_directory::key_of(const std::string& address) const {
  return pyramid_of_address(address);
}

bool league_directory::is_affected_by(std::string_view kind, const Record& record) const {
  return kind == "team-manager" ? std::ranges::any_of(record.event(), changes_listed_teams)
                                : !record.event().empty();
}

/// A league also keeps the clubs of the leagues that have joined it.
bool league_directory::update(const std::string& address) {
  if (kind_of(address) == "club-manager")
    for (const auto& member : index_.members_of(key_of(address)))
      mark_stale(member);
  return true;
}

bool league_directory::complete(const std::string& key) {
  const auto own = index_.listing_of(key);
  if (!own)
    return false;
  const auto joined_to = index_.joined_to(key);
  const auto joined = index_.listing_of(joined_to);
  if (!joined)
    return false;
  directory_league league;
  league.pyramid = key;
  league.audience = index_.audience_of(key);
  const auto add_competitions = [&](const league_listing& from) {
    for (const auto& x : from.divisions)
      if (pyramid_of(x.key) == key)
        league.competitions.push_back(
          {x.key, x.newest_season, x.name, searchable_words(x.name), x.choice});
  };
  add_competitions(*joined);
  league.self.name = league.competitions.empty() ? own->name : league.competitions.front().name;
  league.self.words = searchable_words(league.self.name);
  league.self.order = directory_order_of(league, league.self);
  if (!league.competitions.empty()) {
    league.joined_to = joined_to;
    league.joined_words = searchable_words(joined->name);
  }
  add_competitions(*own);
  const bool is_listed = !own->divisions.empty() || !league.competitions.empty();
  if (is_listed && !read_teams(league))
    return false;
  const auto before = leagues_.find(key);
  if (before == leagues_.end() ? is_listed
                               : !is_listed || before->second.audience != league.audience)
    ++version_;
  remove(key);
  if (is_listed)
    add(std::move(league));
  return true;
}

bool league_directory::read_teams(directory_league& league) {
  const auto& keeper = league.joined_to.empty() ? league.pyramid : league.joined_to;
  actors::TeamManagerState teams;
  actors::ClubManagerState clubs;
  if (!load("team-manager/" + league.pyramid, teams) || !load("club-manager/" + keeper, clubs))
    return false;
  std::map<std::string, std::string> club_names;
  for (const auto& club : clubs.clubs())
    for (const auto& id : club.teams())
      club_names[id] = club.name();
  std::map<std::string, std::size_t> competitions;
  for (std::size_t i = 0; i < league.competitions.size(); ++i)
    competitions.emplace(league.competitions[i].league, i);
  for (const auto& x : teams.teams()) {
    const auto plays_in = competitions.find(x.league());
    if (x.relegated() || plays_in == competitions.end())
      continue;
    auto& entry = league.teams.emplace_back();
    entry.team = x.team();
    entry.name = x.name();
    entry.words = searchable_words(x.name()).append(searchable_words(x.short_name()));
    entry.club = club_names[team_id(keeper, x.league(), x.team())];
    entry.club_words = searchable_words(entry.club);
    entry.competition = plays_in->second;
    entry.order = directory_order_of(league, entry);
  }
  league.teams.shrink_to_fit();
  return true;
}

void league_directory::add(directory_league league) {
  const auto key = league.pyramid;
  auto& added = leagues_.emplace(key, std::move(league)).first->second;
  added.self.league = &added;
  for (auto& team : added.teams)
    team.league = &added;
  auto& index = words_.of(added.audience);
  index.leagues.insert(&added.self);
  visit_postings(index, added, [](auto& map, const std::string& word, const auto* value) {
    map[word].insert(value);
  });
  entries_ += 1 + added.teams.size();
}

void league_directory::remove(const std::string& pyramid) {
  const auto found = leagues_.find(pyramid);
  if (found == leagues_.end())
    return;
  const auto& league = found->second;
  auto& index = words_.of(league.audience);
  index.leagues.erase(&league.self);
  visit_postings(index, league, [](auto& map, const std::string& word, const auto* value) {
    auto& values = map[word];
    values.erase(value);
    if (values.empty())
      map.erase(word);
  });
  entries_ -= 1 + league.teams.size();
  leagues_.erase(found);
}

void league_directory::clear() {
  words_ = {};
  leagues_.clear();
  entries_ = 0;
  ++version_;
}

} // namespace touchline::front
