#pragma once

// How good forecasts would have been: every match of past seasons is forecast from the results of
// earlier days alone.

#include "league/forecast/dated_season.hpp"

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace touchline::forecast {

/// Means over matches; lower is better.
struct forecast_score {
  double rps = 0; ///< ranked probability score of home win, draw and away win
  double log_loss = 0;
};

/// Who forecasts.
enum class method : std::size_t {
  learned,   ///< what `touchline forecast` uses
  plain_fit, ///< the match model alone, fitted to three seasons
  table,     ///< goals for and against in the season's table so far
  same_odds, ///< the same odds for every match
};
inline constexpr std::size_t method_count = 4;

/// "this forecast", "the same odds for every match".
std::string name_of(method who);

/// The scores of all methods, by `method`.
using method_scores = std::array<forecast_score, method_count>;

/// Forecasts that gave an outcome nearly the same chance.
struct calibration_row {
  double said = 0;     ///< mean probability
  double happened = 0; ///< share
  std::size_t cases = 0;
};

struct evaluated_season {
  std::string league;
  std::string season;
  std::size_t matches = 0;
  method_scores scores{};
};

struct evaluation {
  std::size_t matches = 0;
  method_scores scores{};
  std::vector<evaluated_season> seasons; ///< in the order in which they began
  /// Of this forecast, over all three outcomes: from 0 to 10 %, from 10 to 20 % ...
  std::vector<calibration_row> calibration;
  std::vector<std::string> notes;
};

/// Goes through the seasons day by day.
evaluation evaluate(std::span<const dated_season> seasons);

/// The evaluation as a page of text.
std::string evaluation_text(const evaluation& found);

} // namespace touchline::forecast
