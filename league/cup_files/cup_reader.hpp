// Turns the matches of a cup into its rounds, and checks that they make a bracket.
#pragma once

#include "league/cup_files/cup_stages.hpp"
#include "league/season_file.hpp"

#include <tl/expected.hpp>

#include <span>

namespace touchline::league {

/// Adds the teams, matches, layout and notes of a cup to `cup`, which has its name and season.
/// An unfinished cup is read as far as its rounds are complete.
tl::expected<season_file, import_error> read_cup(cup_stages stages, season_file cup);

/// The same for one of Touchline's own exports, whose matches give their round.
tl::expected<season_file, import_error> read_exported_cup(std::span<const named_match> matches,
                                                          season_file cup);

} // namespace touchline::league
