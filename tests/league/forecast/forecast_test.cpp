// What is learned from results, and what forecasts are worth: on real seasons, and on leagues whose
// true strengths are known.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "league/files/season_reader.hpp"
#include "league/forecast/evaluation.hpp"
#include "league/forecast/forecaster.hpp"
#include "league/forecast/match_odds.hpp"
#include "league/rules/fixture_list.hpp"
#include "league/simulation/counter_draw.hpp"
#include "league/simulation/exact_functions.hpp"
#include "tests/support/paths.hpp"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>

using namespace std::chrono_literals;
using namespace touchline::forecast;
namespace league = touchline::league;

namespace {

dated_season real_season(const std::string& name) {
  const auto path = std::string{touchline::paths::source} + "/tests/data/seasons/" + name;
  std::ifstream file{path, std::ios::binary};
  const std::string text{std::istreambuf_iterator<char>{file}, {}};
  const auto contents = league::read_seasons(text, path, {});
  BOOST_TEST_REQUIRE(contents.has_value());
  return to_dated_season(contents->seasons.front());
}

const std::vector<dated_season>& german_seasons() {
  static const std::vector<dated_season> seasons{
    real_season("2010-11/de.1.json"), real_season("2012-13/de.1.json"),
    real_season("2014-15/de.1.json"), real_season("2018-19/de.1.json"),
    real_season("2020-21/de.1.json"), real_season("2022-23/de.1.json")};
  return seasons;
}

double rps(const evaluation& found, method who) {
  return found.scores[static_cast<std::size_t>(who)].rps;
}

/// Expected goals in a drawn league, where team `i` of `n` has a strength between -spread and
/// spread.
league::goal_rates true_rates(league::team_index home, league::team_index away, std::size_t teams,
                              double spread) {
  const auto strength = [&](league::team_index team) {
    return spread * (1 - 2.0 * team / static_cast<double>(teams - 1));
  };
  const auto difference = strength(home) - strength(away);
  return {std::clamp(1.4 * std::exp(difference), league::min_goal_rate, league::max_goal_rate),
          std::clamp(1.1 * std::exp(-difference), league::min_goal_rate, league::max_goal_rate)};
}

/// A league whose teams never change, season after season.
std::vector<dated_season> drawn_seasons(std::size_t teams, int seasons, double spread,
                                        std::uint64_t seed) {
  std::vector<dated_season> drawn;
  for (auto year = 2000; year < 2000 + seasons; ++year) {
    const auto start = std::chrono::year{year};
    const auto list
      = league::generate_fixture_list({static_cast<std::uint32_t>(teams), seed, start / 8 / 5,
                                       (start + std::chrono::years{1}) / 5 / 28});
    dated_season season{"Drawn League", std::to_string(year), "", 1, year, {}, {}};
    for (std::size_t team = 0; team < teams; ++team) {
      const auto name = std::string{"Team "} + static_cast<char>('A' + team);
      season.teams.push_back({name, name, {}});
    }
    const auto draws = league::counter_draw{seed}.stream(static_cast<std::uint64_t>(year));
    for (std::size_t i = 0; i < list->size(); ++i) {
      const auto& match = (*list)[i];
      const league::scoreline_distribution goals{true_rates(match.home, match.away, teams, spread),
                                                 0};
      const auto drawn_goals = goals.pick(draws.bits(i));
      season.matches.push_back(
        {number_of(match.date), static_cast<int>(match.round), match.home, match.away,
         league::result{match.home, match.away, drawn_goals.home_goals, drawn_goals.away_goals},
         true});
    }
    drawn.push_back(std::move(season));
  }
  return drawn;
}

/// Every score of an evaluation, to be compared exactly.
std::vector<double> figures_of(const evaluation& found) {
  std::vector<double> out;
  for (const auto& season : found.seasons)
    for (const auto& score : season.scores)
      out.insert(out.end(), {score.rps, score.log_loss});
  for (const auto& row : found.calibration)
    out.insert(out.end(), {row.said, row.happened});
  return out;
}

} // namespace

BOOST_AUTO_TEST_SUITE(the_forecast)

BOOST_AUTO_TEST_CASE(has_functions_that_are_those_of_the_c_library_but_for_rounding) {
  // NOLINTNEXTLINE(bugprone-float-loop-counter): any points of the range will do
  for (auto x = -8.0; x <= 8; x += 0.01)
    BOOST_TEST(league::exponential(x) == std::exp(x), boost::test_tools::tolerance(1e-13));
  // NOLINTNEXTLINE(bugprone-float-loop-counter): any points of the range will do
  for (auto x = 1e-9; x < 1e9; x *= 1.1)
    BOOST_TEST(std::abs(league::logarithm(x) - std::log(x)) < 1e-13);
}

BOOST_AUTO_TEST_CASE(has_odds_that_add_up_to_one) {
  for (const auto rates : {league::goal_rates{1.4, 1.1}, {0.05, 6}, {6, 6}, {0.3, 0.2}}) {
    const auto odds = odds_of(scorelines_for(rates));
    BOOST_TEST(odds.home + odds.draw + odds.away == 1, boost::test_tools::tolerance(1e-12));
  }
}

BOOST_AUTO_TEST_CASE(has_the_scores_of_the_literature) {
  const match_odds said{0.5, 0.3, 0.2};
  const league::result home_win{0, 1, 2, 1};
  const league::result draw{0, 1, 1, 1};
  BOOST_TEST(ranked_probability_score(said, home_win) == (0.25 + 0.04) / 2,
             boost::test_tools::tolerance(1e-12));
  BOOST_TEST(ranked_probability_score(said, draw) == (0.25 + 0.04) / 2,
             boost::test_tools::tolerance(1e-12));
  BOOST_TEST(log_loss(said, draw) == -std::log(0.3), boost::test_tools::tolerance(1e-12));
}

BOOST_AUTO_TEST_CASE(is_better_than_the_plain_fit_the_table_and_the_same_odds) {
  const auto found = evaluate(german_seasons());
  BOOST_TEST(found.matches == 6U * 306);
  BOOST_TEST(rps(found, method::learned) + 0.001 < rps(found, method::plain_fit));
  BOOST_TEST(rps(found, method::plain_fit) < rps(found, method::table));
  BOOST_TEST(rps(found, method::table) < rps(found, method::same_odds));
  for (const auto& row : found.calibration)
    if (row.cases > 400)
      BOOST_TEST(std::abs(row.said - row.happened) < 0.05);
}

BOOST_AUTO_TEST_CASE(gives_the_same_bytes_on_every_machine) {
  const auto found = evaluate(german_seasons());
  BOOST_TEST(figures_of(found) == figures_of(evaluate(german_seasons())));
  BOOST_TEST(found.scores[0].rps == 0.20946382193702062);
}

BOOST_AUTO_TEST_CASE(looks_at_earlier_days_alone) {
  const auto whole = evaluate(german_seasons());
  const auto first = evaluate(std::span{german_seasons()}.first(1));
  BOOST_TEST(first.seasons[0].scores[0].rps == whole.seasons[0].scores[0].rps);
  // A day's results change no forecast of that day.
  auto changed = std::vector{german_seasons().front()};
  const auto last_day = changed[0].matches.back().day;
  auto sum = 0.0;
  const auto history = join_seasons(changed);
  forecaster before{changed, history};
  before.learn_before(last_day);
  for (auto& match : changed[0].matches)
    if (match.day == last_day) {
      sum += ranked_probability_score(
        odds_of(scorelines_for(before.expect(0, match.home, match.away, last_day).rates())),
        *match.result);
    }
  auto without = changed;
  std::erase_if(without[0].matches, [&](const dated_match& x) { return x.day == last_day; });
  const auto shorter = evaluate(without);
  const auto total = first.seasons[0].scores[0].rps * 306;
  const auto earlier
    = shorter.seasons[0].scores[0].rps * static_cast<double>(shorter.seasons[0].matches);
  BOOST_TEST(total - earlier == sum, boost::test_tools::tolerance(1e-9));
}

BOOST_AUTO_TEST_CASE(takes_files_in_any_order_and_each_season_once) {
  auto seasons = german_seasons();
  const auto figures = figures_of(evaluate(seasons));
  std::reverse(seasons.begin(), seasons.end());
  BOOST_TEST(figures_of(evaluate(seasons)) == figures);
  seasons.push_back(seasons.front());
  const auto found = evaluate(seasons);
  BOOST_TEST(found.matches == 6U * 306);
  BOOST_TEST_REQUIRE(found.notes.size() == 1U);
  BOOST_TEST(found.notes[0]
             == "Deutsche Bundesliga 2022-23 was given twice. Only the first copy is used.");
}

BOOST_AUTO_TEST_CASE(finds_the_true_chances_of_professional_and_of_amateur_leagues) {
  for (const auto spread : {0.3, 1.0}) {
    const auto seasons = drawn_seasons(16, 3, spread, 7);
    const auto history = join_seasons(seasons);
    BOOST_TEST(history.leagues == 1U);
    forecaster learned{seasons, history};
    const auto day = seasons.back().matches.back().day;
    learned.learn_before(day);
    auto distance = 0.0;
    for (league::team_index home = 0; home < 16; ++home)
      for (league::team_index away = 0; away < 16; ++away) {
        if (home == away)
          continue;
        const auto truth = odds_of(scorelines_for(true_rates(home, away, 16, spread), 0));
        const auto said = odds_of(scorelines_for(learned.expect(2, home, away, day).rates()));
        distance += std::abs(said.home - truth.home) / (16 * 15);
      }
    BOOST_TEST(distance < 0.05, "spread " << spread << ": off by " << distance);
  }
}

BOOST_AUTO_TEST_CASE(knows_clubs_that_come_from_the_tier_below) {
  const auto below = real_season("2018-19/en.2.json");
  auto above = real_season("2018-19/en.1.json");
  auto next = real_season("2020-21/en.1.json");
  // As if the seasons followed each other.
  next.start_year = 2019;
  const auto expected_of = [&](const std::vector<dated_season>& seasons, const std::string& name) {
    const auto history = join_seasons(seasons);
    forecaster learned{seasons, history};
    const auto day = next.matches.front().day;
    learned.learn_before(day);
    const auto team = std::find_if(next.teams.begin(), next.teams.end(),
                                   [&](const auto& x) { return x.name.starts_with(name); });
    BOOST_TEST_REQUIRE((team != next.teams.end()));
    const auto index = static_cast<league::team_index>(team - next.teams.begin());
    return learned.expect(history.seasons.size() - 1, index, index == 0 ? 1 : 0, day).home;
  };
  // Leeds had been third there, and Aston Villa fifth.
  const auto unknown = expected_of({above, next}, "Leeds");
  const auto known = expected_of({above, below, next}, "Leeds");
  BOOST_TEST(known > unknown);
}

BOOST_AUTO_TEST_CASE(learns_from_promoted_clubs_how_far_the_tiers_are_apart) {
  // Each year a club comes up that was as good below as the ones before, and loses all its matches.
  club_strengths above{1, 1};
  std::vector<entrant> clubs{{0, {}, 0}, {1, {}, 0}, {2, {}, 0}, {3, {}, 0}};
  above.begin_season(clubs, 2000);
  for (auto year = 2001; year <= 2005; ++year) {
    clubs.back() = {static_cast<std::size_t>(year), club_level{0.3, 0.01, 0}, 1};
    above.begin_season(clubs, year);
    for (league::team_index other = 0; other < 3; ++other) {
      above.learn({other, 3, 4, 0});
      above.learn({3, other, 0, 4});
    }
  }
  clubs.back().club = 2006;
  above.begin_season(clubs, 2006);
  // The next one begins well below where a step that is the same everywhere would put it.
  BOOST_TEST(above.level_of(2006, 2006).value().strength < -0.27 + 0.65 * 0.3 - 0.1);
}

BOOST_AUTO_TEST_SUITE_END()
