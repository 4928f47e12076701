#pragma once

// Phrases that several readers of files share, and those that say where in a file a problem is.

#include "league/files/season_match.hpp"
#include "touchline/phrase.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <vector>

namespace touchline::league {

/// "row 12", "line 3", "match 3 (line 40)".
phrase place_phrase(const file_place& place);

/// A fault that keeps one row or match out. The reader adds the file's name to its message.
/// @param number of the match in the file, from 1
import_error row_fault(import_code code, const file_place& place, std::size_t number,
                       phrase reason);

/// "results.csv: The file is empty."
phrase in_file(std::string_view file, const phrase& problem);

/// "results.csv, row 12: The row has a score but no teams."
phrase in_file(std::string_view file, const phrase& place, const phrase& problem);

/// Why `name` is not valid. `what` is the field or column that holds it, in quotes.
/// @pre !is_valid_name(name)
phrase name_problem(std::string_view what, std::string_view name);

/// Ends a list that is cut short: "3 more".
phrase more_items(std::size_t count);

/// The first `most` items as `describe` words them, and how many more there are.
template <class Items, class Describe = std::identity>
std::vector<phrase> first_few(const Items& items, std::size_t most, const Describe& describe = {}) {
  std::vector<phrase> out;
  for (std::size_t i = 0; i < std::min(items.size(), most); ++i)
    out.emplace_back(describe(items[i]));
  if (items.size() > most)
    out.push_back(more_items(items.size() - most));
  return out;
}

} // namespace touchline::league
