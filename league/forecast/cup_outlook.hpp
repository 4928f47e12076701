// Each team's chances in a cup, from simulating the rest of it many times.
#pragma once

#include "league/cups/bracket.hpp"
#include "league/forecast/cup_strengths.hpp"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace touchline::forecast {

/// The work that one forecast may take, in runs times matches times rounds.
inline constexpr std::size_t max_cup_forecast_work = 1'000'000;
/// The runs that even the largest cup gets.
inline constexpr std::uint32_t min_cup_forecast_runs = 100;

/// How the matches of a round are played.
struct round_conditions {
  bool is_neutral = false;
  bool has_extra_time = false;
};

struct cup_question {
  cups::cup_state cup{};
  /// One for each of the cup's rounds.
  std::vector<round_conditions> rounds{};
  cup_strengths strengths{};
  std::uint32_t runs = 1;
  std::uint64_t seed = 1;
};

struct cup_chances {
  cups::team who = cups::no_team;
  /// The chance of having a place in each round of the main draw.
  std::vector<double> reaches{};
  double wins = 0;
  /// The latest round, from 0, in which the team already has a place.
  std::size_t reached = 0;
  bool is_eliminated = false;
};

/// The most runs that keep the forecast of such a cup quick.
std::uint32_t most_runs_for(const cups::cup_format& format);

/// Every entrant's chances, with the likeliest winner first. The same question has the same answer
/// on every machine.
std::vector<cup_chances> forecast_cup(const cup_question& question);

} // namespace touchline::forecast
