// A season that a committee decides about, as it should be: plain values that know nothing of
// messages or records.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace touchline::testing {

/// How a match ended.
struct model_result {
  uint32_t home = 0;
  uint32_t away = 0;
  /// Whom it was awarded to: 'h', 'a', or 'n' for nobody; 0 for whoever has more goals.
  char awarded = 0;

  friend bool operator==(const model_result&, const model_result&) = default;
};

struct model_match {
  std::string home;
  std::string away;
  std::optional<model_result> result;
  /// Who scored a goal for the hosts, and in which result; and those before.
  std::string scorer;
  model_result scored_in;
  std::vector<std::pair<model_result, std::string>> earlier;
  bool has_date = true;
  /// Something was said of it that can be taken back: it was broken off, or is not played.
  bool is_broken_off = false;
  bool is_void = false;
  bool is_removed = false;
  /// Its result is a walkover because a team has left.
  bool is_walkover = false;

  bool is_open() const { return !result && !is_void && !is_removed; }
  /// It has this result. Who says nothing of the scorer leaves the one who is known as long as he
  /// has room, else the one whom the result had when it counted before.
  void end(const model_result& how, const std::optional<std::string>& who);
  /// It has none.
  void open();
};

struct season_row {
  int played = 0;
  int won = 0;
  int drawn = 0;
  int lost = 0;
  int goals_for = 0;
  int goals_against = 0;
  int points = 0;

  friend bool operator==(const season_row&, const season_row&) = default;
};

/// The season of some teams who meet twice.
struct season_model {
  std::set<std::string> teams;
  std::vector<model_match> matches;
  /// Points given, less those that were taken.
  std::map<std::string, int> given;
  /// Teams that have left, in that order, and those of them whose results do not count.
  std::vector<std::string> left;
  std::set<std::string> struck;
  /// The league has ended it: nobody waits for matches that the list lacks.
  bool is_closed = false;
  bool is_complete = false;

  bool is_struck(const model_match& x) const;
  /// Teams that have a row.
  std::set<std::string> ranked() const;
  std::map<std::string, season_row> table() const;
  /// Scorers of the matches that count.
  std::set<std::string> scorers() const;
  uint32_t results() const;
  bool has_played(const std::string& team) const;
  /// Nobody plays a team that has left.
  void follow_departures();
  /// Says whether it is complete, after anything was decided.
  void conclude();
};

} // namespace touchline::testing
