// The read model of the names of leagues, clubs and teams, for searching and for the sitemap.
#pragma once

#include "server/routes/site/league_index.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace touchline::front {

struct directory_league;

/// A league or a team that a search can find. Its `words` are in lower case and without accents,
/// each after a space: " ash rovers".
struct directory_entry {
  /// Unique, and sorts leagues before teams, and both by name. It is also the search's cursor.
  std::string order;
  /// Empty for a league.
  std::string team;
  std::string name;
  /// Including those of a team's short name.
  std::string words;
  /// Empty if the team belongs to no club.
  std::string club;
  std::string club_words;
  const directory_league* league = nullptr;
  /// The index of a team's division in its league's `competitions`.
  std::size_t competition = 0;
};

struct directory_competition {
  std::string league;
  /// Its newest season.
  std::string season;
  std::string name;
  std::string words;
  Published choice = NOT_CHOSEN;
};

/// What is stored under the key of a league that has a season.
struct directory_league {
  std::string pyramid;
  /// The league that it has joined, and the words of that league's name; empty for none.
  std::string joined_to;
  std::string joined_words;
  Audience audience = BY_FRONT;
  directory_entry self;
  std::vector<directory_competition> competitions;
  /// Its present teams.
  std::vector<directory_entry> teams;
};

struct directory_order {
  using is_transparent = void;
  bool operator()(const directory_entry* x, const directory_entry* y) const {
    return x->order < y->order;
  }
  bool operator()(const directory_entry* x, const std::string& y) const { return x->order < y; }
  bool operator()(const std::string& x, const directory_entry* y) const { return x < y->order; }
};

/// The words of the leagues of one audience.
struct word_index {
  using entries = std::set<const directory_entry*, directory_order>;
  /// The entries that have a word in their name or their club's.
  std::map<std::string, entries> names;
  /// The leagues that have a word in their name or a division's, which can narrow a search.
  std::map<std::string, std::set<const directory_league*>> contexts;
  /// The entries of the leagues themselves.
  entries leagues;
};

/// Its keys are those of leagues.
class league_directory final : public read_model {
public:
  /// `index` must outlive it.
  league_directory(model_keeper& keeper, league_index& index);

  /// Refreshes one league, or all of them, in the league index too.
  [[nodiscard]] bool refresh_league(const std::string& pyramid);
  [[nodiscard]] bool refresh_leagues() { return index_.refresh_all() && refresh_all(); }

  /// Null if there is no such league, or if the caller may not read it.
  const directory_league* find(const std::string& pyramid, const league_rights& rights) const;

  const by_audience<word_index>& words() const { return words_; }

  /// Changes when a league is added or removed, or gets another audience.
  uint64_t version() const { return version_; }

private:
  std::string key_of(const std::string& address) const override;
  bool is_affected_by(std::string_view kind, const Record& record) const override;
  bool update(const std::string& address) override;
  bool complete(const std::string& key) override;
  void clear() override;
  std::size_t size() const override { return entries_; }

  bool read_teams(directory_league& league);
  void add(directory_league league);
  void remove(const std::string& pyramid);

  league_index& index_;
  std::map<std::string, directory_league> leagues_;
  by_audience<word_index> words_;
  std::size_t entries_ = 0;
  uint64_t version_ = 0;
};

} // namespace touchline::front
