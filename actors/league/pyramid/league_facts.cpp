#include "actors/league/pyramid/league_facts.hpp"

#include "messages/league/pyramid.hpp"

#include <algorithm>

namespace touchline::actors {

const TeamDirectory& directory_of(const LeagueFacts& facts, std::string_view division) {
  const auto at
    = std::ranges::find(facts.directories(), pyramid_of(division), &TeamDirectory::pyramid);
  return at == facts.directories().end() ? TeamDirectory::default_instance() : *at;
}

const TeamDirectory::Team* find_registered(const TeamDirectory& directory,
                                           const std::string& team) {
  const auto at = std::ranges::find(directory.teams(), team, &TeamDirectory::Team::team);
  return at == directory.teams().end() ? nullptr : &*at;
}

registered_teams::registered_teams(const LeagueFacts& facts) {
  for (const auto& directory : facts.directories())
    for (const auto& x : directory.teams())
      by_key_.try_emplace({directory.pyramid(), x.team()}, &x);
}

const TeamDirectory::Team* registered_teams::find(std::string_view division,
                                                  std::string_view team) const {
  const auto at = by_key_.find({pyramid_of(division), team});
  return at == by_key_.end() ? nullptr : at->second;
}

const TeamDirectory::Seasons& seasons_in(const LeagueFacts& facts, const std::string& division) {
  const auto& all = directory_of(facts, division).divisions();
  const auto at = std::ranges::find(all, division, &TeamDirectory::Seasons::league);
  return at == all.end() ? TeamDirectory::Seasons::default_instance() : *at;
}

const Club* find_club_of(const LeagueFacts& facts, const std::string& id) {
  const auto at = std::ranges::find_if(
    facts.clubs(), [&id](const Club& x) { return std::ranges::count(x.teams(), id) > 0; });
  return at == facts.clubs().end() ? nullptr : &*at;
}

} // namespace touchline::actors
