// A league that is named for an import takes one league of the file.
#pragma once

#include "league/files/season_reader.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// A sentence when a file with several leagues would pour them all into `league`.
inline std::optional<std::string> check_single_target(const league::file_contents& file,
                                                      const std::string& league) {
  for (const auto& one : file.seasons)
    for (const auto& other : file.seasons)
      if (!league.empty() && one.league != other.league && one.season == other.season)
        return "The file has several leagues, as \"" + one.league + "\" and \"" + other.league
               + "\", and " + league + " is one; bring its matches alone, or name no league.";
  return std::nullopt;
}

} // namespace touchline::nodes
