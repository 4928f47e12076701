// Looking things up in what other entities have reported about a league.
#pragma once

#include "actors/league/pyramid/pyramid.pb.h"

#include <map>
#include <string>
#include <string_view>

namespace touchline::actors {

/// The directory of the league that a division's key belongs to; an empty one if there is none.
const TeamDirectory& directory_of(const LeagueFacts& facts, std::string_view division);

/// A team of a directory; null if it has none with this key.
const TeamDirectory::Team* find_registered(const TeamDirectory& directory, const std::string& team);

/// All teams of all directories, by league and key, for many lookups. The facts must outlive it.
class registered_teams {
public:
  explicit registered_teams(const LeagueFacts& facts);

  /// `division` is any key of the team's league. Null if that league has no such team.
  const TeamDirectory::Team* find(std::string_view division, std::string_view team) const;

private:
  std::map<std::pair<std::string_view, std::string_view>, const TeamDirectory::Team*> by_key_;
};

/// A division's seasons; empty ones if it has never had any.
const TeamDirectory::Seasons& seasons_in(const LeagueFacts& facts, const std::string& division);

/// The club of a team, by its `team_id`; null if it has none.
const Club* find_club_of(const LeagueFacts& facts, const std::string& id);

} // namespace touchline::actors
