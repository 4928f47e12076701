// How long a forecast takes on one core: learning from a season of 380 matches with two seasons
// before it, and playing the second half of that season 10,000 times by the rules of England.
// Usage: season_forecast [RUNS [TIMES]]. Prints a line for people and a line of JSON, with medians.

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <iostream>
#include <string>
#include <vector>

#include "league/forecast/forecaster.hpp"
#include "league/forecast/season_forecast.hpp"
#include "league/rules/fixture_list.hpp"
#include "league/simulation/generator.hpp"

namespace forecast = touchline::forecast;
namespace league = touchline::league;

namespace {

constexpr std::uint32_t team_count = 20;
constexpr std::uint64_t seed = 1;

forecast::dated_season draw_season(const league::match_model& model, int year) {
  const std::chrono::year start{year};
  const std::chrono::year end{year + 1};
  const auto list = league::generate_fixture_list(
    {team_count, seed, start / std::chrono::August / 5, end / std::chrono::May / 28});
  forecast::dated_season season{"Drawn League", std::to_string(year), "", 1, year, {}, {}};
  for (std::uint32_t team = 0; team < team_count; ++team) {
    const auto name = "Team " + std::string(1, static_cast<char>('A' + team));
    season.teams.push_back({name, name, {}});
  }
  for (std::size_t i = 0; i < list->size(); ++i) {
    const auto& match = (*list)[i];
    const auto goals
      = model.draw(match.home, match.away, {seed, static_cast<std::uint64_t>(year), i});
    season.matches.push_back(
      {forecast::number_of(match.date), static_cast<int>(match.round), match.home, match.away,
       league::result{match.home, match.away, goals.home_goals, goals.away_goals}, true});
  }
  return season;
}

/// The median time of the core, in milliseconds.
template <class Work>
double median_of(long times, const Work& work) {
  std::vector<double> taken;
  for (auto i = 0L; i < times; ++i) {
    const auto start = std::clock();
    work();
    taken.push_back(static_cast<double>(std::clock() - start) * 1000 / CLOCKS_PER_SEC);
  }
  std::sort(taken.begin(), taken.end());
  return taken[taken.size() / 2];
}

} // namespace

int main(int argc, char** argv) {
  const auto runs = argc > 1 ? std::strtoul(argv[1], nullptr, 10) : 10'000;
  const auto times = argc > 2 ? std::strtol(argv[2], nullptr, 10) : 21;
  if (runs == 0 || runs > forecast::max_outlook_runs || times < 1) {
    std::cerr << "season_forecast: name from 1 to " << forecast::max_outlook_runs
              << " runs, and how often to measure\n";
    return 1;
  }
  std::vector<league::team_strength> strengths;
  for (std::uint32_t team = 0; team < team_count; ++team)
    strengths.push_back(league::generate_strength(seed, team));
  const auto model = league::match_model::make(std::move(strengths));
  std::vector<forecast::dated_season> seasons;
  for (const auto year : {2020, 2021, 2022})
    seasons.push_back(draw_season(*model, year));

  const auto fit = median_of(times, [&] {
    const auto history = forecast::join_seasons(seasons);
    forecast::forecaster learned{seasons, history};
    learned.learn_before(forecast::unknown_day);
  });
  forecast::forecast_question question;
  question.seasons = seasons;
  question.season = 2;
  question.by = *league::rule_set("england", 1, 2022);
  question.until = forecast::end_of_round(seasons[2], 19);
  question.options.runs = static_cast<std::uint32_t>(runs);
  auto points = 0.0;
  const auto whole = median_of(times, [&] {
    points = forecast::forecast_season(question)->outlook.teams.front().expected_points;
  });
  std::printf("season_forecast: learning from 3 seasons %.1f ms; learning from 2.5 and playing the "
              "rest %lu times %.1f ms\n",
              fit, runs, whole);
  std::printf("{\"bench\":\"season_forecast\",\"fit_ms\":%.2f,\"runs\":%lu,\"forecast_ms\":%.2f,"
              "\"expected_points\":%.4f}\n",
              fit, runs, whole, points);
  return 0;
}
