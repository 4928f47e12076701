// The evaluation for people and for programs. Declared in evaluation.hpp.

#include "league/forecast/evaluation.hpp"

#include "league/names/text_columns.hpp"

#include <algorithm>

namespace touchline::forecast {

namespace {

constexpr int score_digits = 4;

std::string percent(double share) {
  return league::fixed(100 * share, 0) + " %";
}

} // namespace

std::string name_of(method who) {
  constexpr std::array<const char*, method_count> names{
    "this forecast", "the previous model (plain)", "the current table",
    "the same odds for every match"};
  return names[static_cast<std::size_t>(who)];
}

std::string evaluation_text(const evaluation& found) {
  using league::aligned_left;
  using league::aligned_right;
  constexpr std::size_t name_width = 32;
  constexpr std::size_t width = 10;
  std::string out
    = std::to_string(found.matches)
      + " matches, each forecast from earlier results only. Lower scores are better.\n\n"
      + aligned_left("", name_width) + aligned_right("rps", width)
      + aligned_right("log loss", width) + '\n';
  for (std::size_t who = 0; who < method_count; ++who)
    out += aligned_left(name_of(static_cast<method>(who)), name_width)
           + aligned_right(league::fixed(found.scores[who].rps, score_digits), width)
           + aligned_right(league::fixed(found.scores[who].log_loss, score_digits), width) + '\n';
  out += "\nForecast   Observed   Cases\n";
  for (const auto& row : found.calibration)
    out += aligned_right(percent(row.said), 8) + aligned_right(percent(row.happened), 11)
           + aligned_right(std::to_string(row.cases), 8) + '\n';
  if (found.seasons.size() < 2)
    return out;
  std::size_t longest = 0;
  for (const auto& season : found.seasons)
    longest = std::max(longest, league::width_of(season.league + ' ' + season.season));
  out += '\n' + aligned_left("Season", longest) + "  Matches" + aligned_right("rps", width)
         + aligned_right("plain", width) + '\n';
  for (const auto& season : found.seasons)
    out += aligned_left(season.league + ' ' + season.season, longest)
           + aligned_right(std::to_string(season.matches), 9)
           + aligned_right(league::fixed(season.scores[0].rps, score_digits), width)
           + aligned_right(league::fixed(season.scores[1].rps, score_digits), width) + '\n';
  return out;
}

} // namespace touchline::forecast
