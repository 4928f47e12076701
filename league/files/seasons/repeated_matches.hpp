// Tells a match that a division's file lists twice from another meeting of the same teams.
#pragma once

#include "league/files/season_file.hpp"

#include <vector>

namespace touchline::league {

/// The most meetings of two teams in a season.
inline constexpr std::size_t max_file_meetings = 4;

/// Adds each match to `season.matches` once. The others become skipped rows or faults.
/// @param matches with their teams' indexes
/// @param meetings how often two teams meet according to the caller, or 0
void add_matches_once(std::vector<named_match> matches, std::size_t meetings, season_file& season,
                      interpretation& how);

} // namespace touchline::league
