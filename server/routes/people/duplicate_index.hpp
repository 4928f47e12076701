// The read model of likely duplicates: players of a league with the same name and date of birth.
#pragma once

#include "actors/league/people/people.pb.h"
#include "nodes/front/models/model_keeper.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace touchline::front {

/// Leagues whose squads are kept in memory. One more replaces the one that was used longest ago.
inline constexpr std::size_t max_duplicate_leagues = 256;

/// Pairs that one query returns.
inline constexpr std::size_t max_duplicate_pairs = 200;

/// A player in a squad, or one of the team's most recent former players.
struct listed_player {
  std::string key;
  std::string name;
  std::string date_of_birth;
  std::string team;
  std::string team_name;
  bool has_left = false;
};

/// Two players who have been neither merged nor marked as different.
struct duplicate_pair {
  listed_player first;
  listed_player second;
};

struct duplicate_list {
  std::vector<duplicate_pair> pairs;
  /// Whether there are more than `max_duplicate_pairs`.
  bool has_more = false;
};

/// Its keys are those of leagues. A league's teams are read when it is first asked about, and after
/// that only when their squads change.
class duplicate_index final : public read_model {
public:
  explicit duplicate_index(model_keeper& keeper);

  /// Only pairs with a player in the squad of `team`, unless that is empty.
  [[nodiscard]] bool find(const std::string& pyramid, const std::string& team, duplicate_list& out);

private:
  struct league {
    /// By name and date of birth, and then by the team's address.
    std::map<std::string, std::multimap<std::string, listed_player>> alike;
    /// The keys of `alike` that each team has entries under.
    std::map<std::string, std::set<std::string>> by_team;
    /// The keys of `alike` that have several entries.
    std::set<std::string> shared;
    actors::PeopleState decisions;
    uint64_t last_use = 0;
  };

  std::string key_of(const std::string& address) const override;
  bool is_affected_by(std::string_view kind, const Record& record) const override;
  bool update(const std::string& address) override;
  void clear() override { leagues_.clear(); }
  std::size_t size() const override { return leagues_.size(); }
  bool starts_empty() const override { return true; }

  bool add_league(const std::string& pyramid);
  bool update_team(const std::string& address, league& out);

  std::map<std::string, league> leagues_;
  uint64_t uses_ = 0;
};

} // namespace touchline::front
