#pragma once

// Flattens a JSON object into cells, whose headings are recognised like those of any table.

#include "league/files/located_json.hpp"
#include "league/files/tables/column_names.hpp"

#include <initializer_list>
#include <map>
#include <string>
#include <string_view>

namespace touchline::league {

/// A field with a longer name is data, not a heading, and is not read.
inline constexpr std::size_t max_json_key_bytes = 100;

/// Texts by heading. A nested field's heading is its path: `homeTeam name`.
using json_cells = std::map<std::string, std::string, std::less<>>;

/// The text of a field that is a string, number or boolean. Empty for anything else.
std::string json_text(const located_json& object, std::string_view field);

/// The first of these fields that has a text.
std::string json_text(const located_json& object, std::initializer_list<std::string_view> fields);

/// Flattens the objects of one document.
class json_flattener {
public:
  /// If the document has a list of teams, their names replace their IDs.
  explicit json_flattener(const located_json& document);

  /// The cells that are not empty. A pair of goals becomes one cell such as `2-1`.
  json_cells cells_of(const located_json& object);

  /// Whether a heading names one of these columns.
  bool means(const std::string& heading, std::initializer_list<column> any);

private:
  void find_teams(const located_json& object, std::size_t depth);
  bool is_score(const std::string& heading);
  void add_fields(const located_json& object, const std::string& path, std::size_t depth,
                  json_cells& into);
  std::string add_object(const located_json& object, const std::string& heading, std::size_t depth,
                         json_cells& into);
  std::string add_list(const located_json& list, const std::string& heading, std::size_t depth,
                       json_cells& into);
  std::string scalar_text(const located_json& value, std::string& heading);

  std::map<std::string, column_places> meanings_;
  std::map<std::string, std::string> team_names_;
};

} // namespace touchline::league
