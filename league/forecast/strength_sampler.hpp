#pragma once

// How good the clubs may really be: nobody knows it exactly, and a season forecast that took the
// likeliest strengths for the truth would be too sure of itself.

#include "league/forecast/club_strengths.hpp"
#include "league/forecast/goal_draws.hpp"
#include "league/simulation/counter_draw.hpp"

#include <cstdint>
#include <vector>

namespace touchline::forecast {

/// What a club adds to the goals of its matches in one draw.
struct drawn_club {
  log_rate scored_at_home; ///< with the league's level and the home advantage
  log_rate conceded_at_home;
  log_rate scored_away;
  log_rate conceded_away;
};

/// Draws the strengths of all clubs of a league together, with what their results say and how sure
/// they make it.
class strength_sampler {
public:
  explicit strength_sampler(const club_strengths& known);

  /// The clubs in run `run`, by their places in the season. Two runs that follow each other are on
  /// opposite sides of what is expected.
  void draw(league::counter_draw draws, std::uint64_t run, std::vector<drawn_club>& clubs);

private:
  std::size_t size_;
  std::vector<double> mean_;
  std::vector<double> root_; ///< of the covariance: a lower triangle, row by row
  std::vector<double> normal_;
  std::vector<double> moved_;
};

} // namespace touchline::forecast
