// Turns the matches of a cup into its rounds, and checks that they make a bracket.
#pragma once

#include "league/cup_files/cup_stages.hpp"
#include "league/files/season_file.hpp"

#include <tl/expected.hpp>

#include <span>
#include <vector>

namespace touchline::league {

/// The first few names of rounds or stages for a note, and the number of the others.
std::vector<phrase> first_rounds(const std::vector<phrase>& names);

/// Adds the teams, matches, layout and notes of a cup to `cup`, which has its name and season.
/// An unfinished cup is read as far as its rounds are complete. The rows of other matches are
/// recorded as skipped, unless reading fails.
tl::expected<season_file, import_error> read_cup(const cup_stages& stages, const season_file& cup,
                                                 interpretation& how);

/// The same for one of Touchline's own exports, whose matches give their round.
tl::expected<season_file, import_error> read_exported_cup(std::span<const named_match> matches,
                                                          season_file cup, interpretation& how);

} // namespace touchline::league
