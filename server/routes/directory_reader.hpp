// The names of a server's leagues, clubs and teams, read from the store for searching.
#pragma once

#include "messages/values.pb.h"
#include "nodes/access/league_access.hpp"
#include "server/routes/league_list.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

/// The words of a name in lower case and without accents, each after a space: " ash rovers".
std::string searchable_words(std::string_view name);

struct directory_name {
  std::string text;
  /// See `searchable_words`.
  std::string words;
};

struct directory_competition {
  std::string league;
  /// Its newest season.
  std::string season;
  directory_name name;
  bool is_cup = false;
};

struct directory_team {
  std::string team;
  /// Its words include those of its short name.
  directory_name name;
  /// Empty if it belongs to no club.
  directory_name club;
  /// Its index in the league's `competitions`.
  std::size_t competition = 0;
};

/// What is stored under one league's key.
struct directory_league {
  std::string pyramid;
  /// The league that it has joined; empty for none.
  std::string joined_to;
  directory_name name;
  Disclosure disclosure;
  std::vector<directory_competition> competitions;
  /// Its present teams.
  std::vector<directory_team> teams;
};

/// The leagues that have a season, including private ones.
struct directory_snapshot {
  std::map<std::string, std::shared_ptr<const directory_league>, std::less<>> leagues;
  /// The server has more than `max_listed_leagues` divisions.
  bool is_truncated = false;
};

/// Reads a league's teams only when they may have changed. Not thread safe; waits for the store.
class directory_reader {
public:
  explicit directory_reader(nodes::league_access& access) : access_{access}, list_{access} {}

  /// Nothing when the store cannot be read.
  std::optional<std::shared_ptr<const directory_snapshot>> read();

private:
  struct cached_league {
    /// Changes whenever the league's entry would.
    std::string version;
    std::shared_ptr<const directory_league> league;
  };

  nodes::league_access& access_;
  league_list list_;
  std::map<std::string, cached_league> known_;
};

} // namespace touchline::front
