// How a season may end: what must add up, what arithmetic proves, and whether 30 % chances are true
// in 30 % of cases.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "league/files/season_reader.hpp"
#include "league/forecast/forecaster.hpp"
#include "league/forecast/goal_draws.hpp"
#include "league/forecast/possible_places.hpp"
#include "league/forecast/season_forecast.hpp"
#include "league/rules/fixture_list.hpp"
#include "league/simulation/counter_draw.hpp"
#include "league/simulation/generator.hpp"
#include "league/simulation/scoreline_probabilities.hpp"
#include "tests/support/paths.hpp"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>
#include <numeric>

using namespace std::chrono_literals;
using namespace touchline::forecast;
namespace league = touchline::league;

namespace {

league::season_file real_season(const std::string& name) {
  const auto path = std::string{touchline::paths::source} + '/' + name;
  std::ifstream file{path, std::ios::binary};
  const std::string text{std::istreambuf_iterator<char>{file}, {}};
  const auto contents = league::read_seasons(text, path, {});
  BOOST_TEST_REQUIRE(contents.has_value());
  return contents->seasons.front();
}

struct asked {
  std::vector<dated_season> seasons;
  forecast_question question;
};

/// The season of a file after a round; 0 for its end.
season_forecast ask(const std::string& name, int round, std::vector<assumed_result> assumed = {},
                    std::uint64_t seed = 1) {
  const auto file = real_season(name);
  const std::vector<dated_season> seasons{to_dated_season(file)};
  forecast_question question;
  question.seasons = seasons;
  question.by = *league::rules_for(file, {});
  question.assumed = std::move(assumed);
  question.options.runs = 2000;
  question.options.seed = seed;
  question.match_days = 7;
  if (round > 0)
    question.until = end_of_round(seasons.front(), round);
  auto found = forecast_season(question);
  BOOST_TEST_REQUIRE(found.has_value());
  return std::move(*found);
}

const chance& prize_of(const season_forecast& found, std::size_t row, prize what) {
  return found.outlook.teams[found.table[row].team].prizes[static_cast<std::size_t>(what)];
}

double sum_of(const season_forecast& found, prize what) {
  auto sum = 0.0;
  for (const auto& team : found.outlook.teams)
    sum += team.prizes[static_cast<std::size_t>(what)].probability;
  return sum;
}

const std::string premier_league = "data/2022-23/en.1.json";
const std::string championship = "tests/data/seasons/2022-23/en.2.json";

/// Four teams that still have these matches; their points are as many home wins against a fifth.
season_state small_season(const std::vector<int>& wins, std::vector<open_match> open) {
  season_state season;
  season.teams = wins.size();
  season.by.tie_breaks = {league::tie_break::goal_difference};
  season.by.outcome = {.relegated = 1};
  const auto last = static_cast<league::team_index>(wins.size() - 1);
  for (league::team_index team = 0; team < last; ++team)
    for (auto i = 0; i < wins[team]; ++i)
      season.results.push_back({team, last, 1, 0});
  season.open = std::move(open);
  return season;
}

} // namespace

BOOST_AUTO_TEST_SUITE(the_outlook)

BOOST_AUTO_TEST_CASE(draws_goals_with_the_chances_of_the_match_model) {
  constexpr auto correction = -0.1;
  constexpr auto draws = 400'000;
  const goal_draws goals{correction};
  const touchline::league::counter_draw bits{3};
  for (const auto rates : {league::goal_rates{1.5, 1.1}, {0.4, 2.6}}) {
    std::array<int, 256> seen{};
    for (std::uint64_t i = 0; i < draws; ++i) {
      const auto drawn
        = goals.pick(log_rate{std::log(rates.home)}, log_rate{std::log(rates.away)}, bits.bits(i));
      ++seen[std::size_t{drawn.home_goals} * 16 + drawn.away_goals];
    }
    const auto expected = league::probabilities_of(rates.home, rates.away, correction);
    for (std::size_t cell = 0; cell < seen.size(); ++cell)
      BOOST_TEST(std::abs(static_cast<double>(seen[cell]) / draws - expected[cell]) < 0.004);
  }
}

BOOST_AUTO_TEST_CASE(has_chances_that_add_up) {
  const auto found = ask(championship, 30);
  BOOST_TEST_REQUIRE(found.has_enough_results);
  const auto teams = found.outlook.teams.size();
  for (std::size_t place = 0; place < teams; ++place) {
    auto of_place = 0.0;
    auto of_team = 0.0;
    for (std::size_t other = 0; other < teams; ++other) {
      of_place += found.outlook.teams[other].places[place].probability;
      of_team += found.outlook.teams[place].places[other].probability;
    }
    BOOST_TEST(of_place == 1, boost::test_tools::tolerance(1e-9));
    BOOST_TEST(of_team == 1, boost::test_tools::tolerance(1e-9));
  }
  // Two go up directly and one by the play-offs of four.
  BOOST_TEST(sum_of(found, prize::champion) == 1, boost::test_tools::tolerance(1e-9));
  BOOST_TEST(sum_of(found, prize::promoted) == 3, boost::test_tools::tolerance(1e-9));
  BOOST_TEST(sum_of(found, prize::promotion_play_off) == 4, boost::test_tools::tolerance(1e-9));
  BOOST_TEST(sum_of(found, prize::relegated) == 3, boost::test_tools::tolerance(1e-9));
  for (const auto& match : found.upcoming)
    BOOST_TEST(match.odds.home + match.odds.draw + match.odds.away == 1,
               boost::test_tools::tolerance(1e-9));
}

BOOST_AUTO_TEST_CASE(is_the_same_for_the_same_seed) {
  const auto found = ask(premier_league, 20);
  const auto again = ask(premier_league, 20);
  const auto other = ask(premier_league, 20, {}, 2);
  auto differs = false;
  for (std::size_t team = 0; team < 20; ++team) {
    BOOST_TEST(found.outlook.teams[team].expected_points
               == again.outlook.teams[team].expected_points);
    differs
      = differs
        || found.outlook.teams[team].expected_points != other.outlook.teams[team].expected_points;
  }
  BOOST_TEST(differs);
}

BOOST_AUTO_TEST_CASE(is_certain_after_the_last_match) {
  const auto found = ask(premier_league, 0);
  BOOST_TEST((prize_of(found, 0, prize::champion).proved == certainty::certain));
  BOOST_TEST((prize_of(found, 1, prize::champion).proved == certainty::impossible));
  BOOST_TEST((prize_of(found, 16, prize::relegated).proved == certainty::impossible));
  BOOST_TEST((prize_of(found, 17, prize::relegated).proved == certainty::certain));
  BOOST_TEST(found.upcoming.empty());
}

BOOST_AUTO_TEST_CASE(knows_who_won_the_play_offs) {
  auto season = small_season({4, 3, 2, 1, 0}, {});
  season.by.outcome = {.promoted = 1, .promotion_play_off = 2};
  const std::vector<entrant> clubs{{0, {}, 0}, {1, {}, 0}, {2, {}, 0}, {3, {}, 0}, {4, {}, 0}};
  club_strengths known{1, 1};
  known.begin_season(clubs, 2020);
  const auto promoted = [&](std::size_t team) {
    return look_ahead(season, known, {.runs = 500})
      .teams[team]
      .prizes[static_cast<std::size_t>(prize::promoted)];
  };
  BOOST_TEST((promoted(0).proved == certainty::certain));
  BOOST_TEST((promoted(1).proved == certainty::open));
  BOOST_TEST(promoted(1).probability + promoted(2).probability == 1,
             boost::test_tools::tolerance(1e-9));
  season.play_offs.push_back({1, 2, {0, 1, {}}});
  BOOST_TEST((promoted(1).proved == certainty::impossible));
  BOOST_TEST((promoted(2).proved == certainty::certain));
  BOOST_TEST((promoted(3).proved == certainty::impossible));
}

BOOST_AUTO_TEST_CASE(proves_places_by_counting) {
  // The second has 6 points and one match left: 9 are not enough against 12.
  const auto places = possible_places(small_season({4, 2, 2, 0, 0}, {{1, 2}}));
  BOOST_TEST((places[0] == place_range{0, 0}));
  BOOST_TEST((places[1] == place_range{1, 2}));
  BOOST_TEST((places[3] == place_range{3, 4}));
  // Of three that are level two meet, so that at least one of them will be ahead of the third.
  const auto rivals = possible_places(small_season({3, 3, 3, 0, 0}, {{1, 2}}));
  BOOST_TEST((rivals[0] == place_range{1, 2}));
  // Either of the two may catch the leader, and never both.
  const auto behind = possible_places(small_season({5, 3, 3, 0, 0}, {{1, 2}, {2, 1}}));
  BOOST_TEST((behind[0] == place_range{0, 1}));
}

BOOST_AUTO_TEST_CASE(never_rules_out_what_happens) {
  for (const auto* name : {"data/2022-23/en.1.json", "tests/data/seasons/2018-19/es.1.json",
                           "tests/data/seasons/2022-23/it.1.json"}) {
    const auto end = ask(name, 0);
    for (const auto round : {20, 30, 35, 37}) {
      const auto found = ask(name, round);
      for (std::size_t place = 0; place < end.table.size(); ++place) {
        const auto& said = found.outlook.teams[end.table[place].team].places[place];
        BOOST_TEST((said.proved != certainty::impossible), name << ", round " << round);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(counts_assumed_results_and_deductions) {
  const auto before = ask(premier_league, 30);
  const auto& next = before.upcoming.front();
  const auto with = [&](std::uint8_t home, std::uint8_t away) {
    return ask(premier_league, 30, {{next.home, next.away, home, away}})
      .outlook.teams[next.home]
      .expected_points;
  };
  const auto now = before.outlook.teams[next.home].expected_points;
  BOOST_TEST(with(1, 0) > now);
  BOOST_TEST(with(0, 1) < now);
  BOOST_TEST(with(1, 0) - with(0, 1) == 3, boost::test_tools::tolerance(0.1));

  const auto file = real_season(premier_league);
  const std::vector<dated_season> seasons{to_dated_season(file)};
  forecast_question question;
  question.seasons = seasons;
  question.by = *league::rules_for(file, {"", {{"Everton", 10}}, false});
  question.until = end_of_round(seasons.front(), 30);
  question.options.runs = 2000;
  const auto everton = *file.find_team("Everton");
  BOOST_TEST(forecast_season(question)->outlook.teams[everton].expected_points + 10
               == before.outlook.teams[everton].expected_points,
             boost::test_tools::tolerance(1e-9));

  question.assumed = {{0, 1, 1, 0}};
  question.until.reset();
  const auto refused = forecast_season(question);
  BOOST_TEST_REQUIRE(!refused.has_value());
  BOOST_TEST(refused.error().ends_with("is not one of the remaining fixtures."), refused.error());
}

BOOST_AUTO_TEST_CASE(says_when_there_are_too_few_results) {
  const auto found = ask(premier_league, 2);
  BOOST_TEST(!found.has_enough_results);
  BOOST_TEST(found.needed_results == 40U);
  BOOST_TEST(ask(premier_league, 5).has_enough_results);
}

BOOST_AUTO_TEST_CASE(adds_the_matches_that_a_list_of_results_lacks) {
  auto file = real_season(premier_league);
  std::erase_if(file.matches, [](const auto& match) { return match.date.year == 2023; });
  const auto season = to_dated_season(file);
  BOOST_TEST(season.matches.size() == 380U);
  BOOST_TEST(season.matches.back().day == unknown_day);
}

BOOST_AUTO_TEST_CASE(says_chances_that_come_true_as_often_as_it_says) {
  // Drawn leagues of twelve, with a season behind them, forecast from the middle.
  constexpr std::uint32_t teams = 12;
  constexpr std::uint64_t leagues = 150;
  struct bin {
    double said = 0;
    double happened = 0;
    double cases = 0;
  };
  std::array<bin, 5> bins{};
  for (std::uint64_t seed = 1; seed <= leagues; ++seed) {
    std::vector<league::team_strength> strengths;
    for (std::uint32_t team = 0; team < teams; ++team)
      strengths.push_back(league::generate_strength(seed, team));
    const auto model = *league::match_model::make(strengths);
    std::vector<dated_season> seasons;
    for (auto year = 2020; year < 2022; ++year) {
      const auto list = *league::generate_fixture_list(
        {teams, seed, std::chrono::year{year} / 8 / 5, std::chrono::year{year + 1} / 5 / 28});
      auto& season = seasons.emplace_back(
        dated_season{"Drawn League", std::to_string(year), "", 1, year, {}, {}});
      for (std::uint32_t team = 0; team < teams; ++team) {
        const auto name = "Team " + std::string(1, static_cast<char>('A' + team));
        season.teams.push_back({name, name, {}});
      }
      for (std::size_t i = 0; i < list.size(); ++i) {
        const auto& match = list[i];
        const auto goals
          = model.draw(match.home, match.away, {seed, static_cast<std::uint64_t>(year), i});
        season.matches.push_back(
          {number_of(match.date), static_cast<int>(match.round), match.home, match.away,
           league::result{match.home, match.away, goals.home_goals, goals.away_goals}, true});
      }
    }
    forecast_question question;
    question.seasons = seasons;
    question.season = 1;
    question.by = *league::rule_set("england", 1, 2021);
    question.options.runs = 300;
    const auto end = *forecast_season(question);
    question.until = end_of_round(seasons[1], 11);
    const auto said = *forecast_season(question);
    for (std::size_t team = 0; team < teams; ++team)
      for (const auto what : {prize::champion, prize::relegated}) {
        const auto index = static_cast<std::size_t>(what);
        const auto chance = said.outlook.teams[team].prizes[index].probability;
        auto& bin = bins[std::min<std::size_t>(static_cast<std::size_t>(chance * 5), 4)];
        bin.said += chance;
        bin.happened += end.outlook.teams[team].prizes[index].probability;
        bin.cases += 1;
      }
  }
  for (const auto& bin : bins) {
    BOOST_TEST(bin.cases > 100);
    // Three standard errors and a little.
    const auto rate = bin.said / bin.cases;
    const auto error = std::sqrt(rate * (1 - rate) / bin.cases);
    BOOST_TEST(std::abs(bin.happened / bin.cases - rate) < 3 * error + 0.01,
               "said " << rate << ", happened " << bin.happened / bin.cases);
  }
}

BOOST_AUTO_TEST_SUITE_END()
