#pragma once

// Finds the matches in a JSON document of any layout.

#include "league/files/formats/json_cells.hpp"

#include <string>
#include <vector>

namespace touchline::league {

/// One item of a list of matches. It has no cells if it is not an object.
struct json_match {
  const located_json* value = nullptr;
  json_cells cells{};
};

/// What a document holds. It points into the document.
struct json_matches {
  std::vector<json_match> matches{};
  /// The competition and season that the document names at its top level.
  std::string title{};
  /// Set if separate lists were joined without knowing what divides them.
  phrase note{};
};

/// Collects every list whose items name two teams. The rounds, groups or competitions around a
/// list become cells of its matches. If no list names teams, returns the longest list of objects,
/// so that the caller can choose the columns. Stops soon after max_table_rows matches.
json_matches find_json_matches(const located_json& document);

} // namespace touchline::league
