// A league that is named for an import takes one league of the file.
#pragma once

#include "league/files/season_reader.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// A sentence when a file with several leagues would pour them all into `league`. Cups
/// beside a division get keys of their own, and a cup takes the matches of all of a file's groups.
inline std::optional<phrase> check_single_target(const league::file_contents& file,
                                                 const std::string& league, bool is_cup) {
  const auto has_division = !file.seasons.empty() && !file.seasons.front().cup;
  const auto counts = [&](const league::season_file& x) {
    return is_cup ? file.seasons.back().cup != nullptr : !x.cup || !has_division;
  };
  for (const auto& one : file.seasons)
    for (const auto& other : file.seasons)
      if (!league.empty() && one.league != other.league && one.season == other.season && counts(one)
          && counts(other))
        return phrase(
          "import.several-divisions",
          "The file contains several divisions, including \"{first}\" and \"{second}\", so it "
          "cannot be imported into {division, division}. Use a file with only that division's "
          "matches, or import this file without choosing a division.",
          {{"first", one.league}, {"second", other.league}, {"division", league}});
  return std::nullopt;
}

} // namespace touchline::nodes
