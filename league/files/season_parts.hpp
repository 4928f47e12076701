#pragma once

// Which matches of a file count for a table: told by who plays whom, when and how often, and by
// the names of rounds only where they agree with that.

#include "league/files/season_source.hpp"

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// Matches with a table of their own, as places in the list.
struct league_part {
  std::string name; ///< "Group A", "Apertura"; empty when the file has one table
  std::vector<std::size_t> matches;
};

/// What a list of matches is made of.
struct season_parts {
  std::vector<league_part> leagues; ///< none for a knock-out cup
  /// Of a league that is divided: the season_match::split_part of its matches.
  std::map<std::size_t, std::size_t> split;
  std::vector<std::size_t> play_offs; ///< what follows the tables
  std::vector<phrase> notes;          ///< what does not count, and why: one sentence each
  bool is_knock_out = false;
};

/// Tells leagues, groups and half seasons from play-offs and cups.
/// @param name of the competition
season_parts find_parts(std::span<const named_match> matches, std::string_view name);

/// How often every two teams meet, by the number of matches that most teams have; from 1. A match
/// that stands there twice on one day is one.
std::size_t usual_meetings(std::span<const named_match> matches);

} // namespace touchline::league
