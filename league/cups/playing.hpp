// Plays a cup with results from a model, for forecasts and simulations.
#pragma once

#include "league/cups/bracket.hpp"

#include <cstdint>
#include <functional>
#include <vector>

namespace touchline::cups {

struct match_maker {
  /// The result of a match. A shoot-out that the tie does not need is dropped.
  std::function<match_result(const cup_match&)> play;
  /// Whether the home team wins a shoot-out that the tie needs and `play` did not give.
  std::function<bool(const cup_match&)> home_wins_shoot_out;
};

/// Plays the open matches of `now`, which is the bracket of `cup`, and returns their places in
/// `cup.matches` in the order in which they were played. A team that has withdrawn loses by
/// walkover.
std::vector<std::size_t> play_open_matches(cup_state& cup, const bracket& now,
                                           const match_maker& maker);

/// Draws and plays the rest of a cup, and returns its final bracket.
bracket play_to_the_end(cup_state& cup, const match_maker& maker, std::uint64_t draw_seed);

/// The promotion play-offs of 2, 4 or 8 teams, numbered by their position in the table: two legs,
/// the best team left against the worst, and a final of one match. Nothing for other numbers.
std::optional<cup_format> play_off_format(std::size_t teams);

/// How many matches these play-offs have, or 0 if there is no such format.
std::size_t play_off_matches(std::size_t teams);

} // namespace touchline::cups
