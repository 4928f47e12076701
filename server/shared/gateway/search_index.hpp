// Finds the leagues in which a search can have results, those with the earliest results first. A
// search stops when its page is full, so its time does not depend on the number of leagues.
#pragma once

#include "server/shared/gateway/listed_league.hpp"

#include <map>
#include <span>
#include <string>
#include <vector>

namespace touchline::server {

/// A result's position among all results, which is also the cursor. Leagues come before teams, and
/// both are sorted by name: a comma sorts before a hyphen, and both before every letter and digit.
std::string search_order(const listed_league& league);
std::string search_order(const listed_league& league, const listed_team& team);

/// Not thread safe.
class search_index {
public:
  /// Gets a league, and a position before which no later league has a result. Returns false to
  /// stop.
  using visitor = std::function<bool(const shared_listed_league&, const std::string& position)>;

  /// Each begins with a hyphen, and stands for all words that begin with it.
  using words = std::span<const std::string>;

  /// Replaces the league with this key. Null removes it.
  void put(const std::string& pyramid, const shared_listed_league& league);

  /// Visits at least the leagues after a position whose names have all the words.
  void find_leagues(words all, const audience_set& audiences, const std::string& after,
                    const visitor& visit);

  /// Visits at least the leagues with a team that has all the words, or the leagues that those have
  /// joined. One word must be in the name of the team or its club. The others may also be in the
  /// name of its division or league. A league can be visited several times.
  void find_teams(words all, const audience_set& audiences, const visitor& visit);

private:
  /// Where a word is.
  enum class place : char { any_league = 'a', league = 'l', team = 't', around_team = 'd' };

  struct indexed_league {
    shared_listed_league league;
    bool is_removed = false;
  };

  struct posting {
    std::shared_ptr<indexed_league> in;
    /// The first of the league's teams to which the word applies. Null sorts before all teams.
    const listed_team* team = nullptr;

    bool operator<(const posting& other) const;
  };

  /// Additions are sorted in when it is next read, and removals take effect when they are half.
  struct posting_list {
    std::vector<posting> all;
    std::size_t sorted = 0;
    std::size_t removed = 0;

    void sort();
    void note_removal();
  };

  using lists = std::vector<posting_list*>;

  static std::map<std::string, const listed_team*> terms_of(const listed_league& league);
  void add_lists(lists& to, place where, std::string_view word, const audience_set& audiences);
  static std::size_t size_of(const lists& all);
  static void visit_in_order(const lists& all, const std::string& after,
                             const std::function<bool(const posting&)>& visit);

  std::map<std::string, std::shared_ptr<indexed_league>> leagues_;
  /// By the place, the audience and the word.
  std::map<std::string, posting_list> terms_;
};

} // namespace touchline::server
