// Builds one season of a division: its teams, each match once, and how often the teams meet.
#pragma once

#include "league/files/season_file.hpp"

#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

/// The matches of one table.
struct division_matches {
  std::vector<named_match> league;
  std::vector<named_match> play_offs;
  /// The name of the competition if the table is only a group or half-season of it. Else empty.
  std::string_view part_of;
  /// How often teams meet according to the file, or 0.
  std::size_t meetings = 0;
};

/// Completes `season`, which has its name, and decides the topic `meetings`. An error is always
/// about too many teams.
tl::expected<season_file, phrase> build_division(season_file season, division_matches matches,
                                                 interpretation& how);

} // namespace touchline::league
