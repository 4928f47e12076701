// The strengths of a cup's teams on one scale, although they come from different divisions.
#pragma once

#include "league/forecast/club_strengths.hpp"
#include "league/forecast/dated_season.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace touchline::forecast {

/// How much stronger the average team of a professional tier is than that of the next tier down.
/// It is about what promoted and relegated teams lose and gain in `club_strengths`.
inline constexpr double tier_allowance = 0.3;

/// The standard deviation of the strength of a team that plays in no division.
inline constexpr double guest_deviation = 0.35;

/// The logarithm of the home team's expected goals is
///
///     goals_level + home_advantage / 2 + strength(home) - strength(away)
///       + openness(home) + openness(away)
struct cup_strengths {
  double goals_level = 0;
  double home_advantage = 0;
  /// In the order of the cup's teams.
  std::vector<club_level> teams{};
};

/// A cup match that was decided on the pitch.
struct played_cup_match {
  std::size_t home = 0;
  std::size_t away = 0;
  int home_goals = 0;
  int away_goals = 0;
  bool is_neutral = false;
  /// The goals include extra time.
  bool had_extra_time = false;
};

/// What the divisions' results say about the teams with these keys. `current` has the places in
/// `seasons` of the divisions that the teams play in, and the other seasons are their history. A
/// team that is in none of them is a guest: an average team of the lowest tier that has entered.
cup_strengths strengths_from_divisions(std::span<const dated_season> seasons,
                                       std::span<const std::size_t> current,
                                       std::span<const std::string> keys);

/// The likeliest strengths and scoring rate once the cup's own results are known as well.
cup_strengths with_cup_results(const cup_strengths& before,
                               std::span<const played_cup_match> matches);

} // namespace touchline::forecast
