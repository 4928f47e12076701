#pragma once

// One match of a football.json file, in any of the layouts that openfootball has used, as the
// importer goes on with it.

#include "league/file_text.hpp"
#include "league/files/season_source.hpp"
#include "league/located_json.hpp"
#include "league/season_match.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

namespace touchline::league {

/// Reads the matches of one file. Layouts: the score as `{"ft":[1,0],"ht":[0,0]}`, as `[1,0]`, or
/// as `score1` and `score2`; the team as a text or as `{"name":"…"}`; scorers in `goals1` and
/// `goals2`.
class match_reader {
public:
  /// @param text the file's whole text, for line numbers
  /// @param file how sentences call the file
  match_reader(std::string_view text, std::string_view file) noexcept : text_{text}, file_{file} {}

  /// Reads one match.
  /// @param number its number in the file, from 1
  /// @param round the name of the round that the match stands in, if the layout has such; empty
  /// otherwise
  tl::expected<named_match, import_error> read(const located_json& value, std::size_t number,
                                               std::string_view round);

private:
  void fail(import_code code, const located_json& at, const phrase& what);
  std::string read_label(const located_json& object, std::string_view name);
  std::string read_team(const located_json& match, std::string_view name);
  calendar_date read_date(const located_json& match);
  std::string read_time(const located_json& match);
  match_status read_status(const located_json& match);
  std::string checked_name(const located_json& value, std::string_view what);
  void read_scores(const located_json& match, season_match& into);
  std::optional<score> read_pair(const located_json& pair, std::string_view name, int most);
  std::optional<score> read_split_pair(const located_json& match, std::string_view suffix,
                                       int most);
  int read_goals_of_score(const located_json& value, std::string_view name, int most);
  std::vector<goal> read_scorers(const located_json& match, std::string_view name);
  goal read_scorer(const located_json& value, std::string_view list);
  void read_minute(const located_json& value, goal& into);

  std::string_view text_;
  std::string_view file_;
  std::size_t number_ = 0;
  // The first thing wrong with the match at hand; what is read after it does not matter any more.
  std::optional<import_error> error_;
};

} // namespace touchline::league
