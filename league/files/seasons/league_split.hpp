#pragma once

// Leagues that are divided when everybody has met everybody, and go on within their parts.

#include "league/files/season_match.hpp"

#include <cstddef>
#include <map>
#include <span>
#include <vector>

namespace touchline::league {

/// A match with its teams as numbers.
struct staged_match {
  std::size_t place = 0; ///< in the file's list
  int home = 0;
  int away = 0;
  std::size_t stage = 0; ///< the same number for matches whose stage has the same name
  int home_points = 0;
  int away_points = 0;
  calendar_date date{};
  /// In a play-off that is played in ties, so that only the names of stages can make it count.
  bool is_tie = false;
  bool has_result = false;
};

/// Finds the parts of a divided league: by who meets again, else by the names of stages.
/// @param matches in the order of their days
/// @returns for the place of each league match its part, from 1, or 0 before the division; empty
///          when the league is not divided
std::map<std::size_t, std::size_t> find_split(std::span<const staged_match> matches);

} // namespace touchline::league
