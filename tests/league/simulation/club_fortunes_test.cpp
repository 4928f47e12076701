#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "league/simulation/club_fortunes.hpp"
#include "tests/support/paths.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <fstream>
#include <map>
#include <numeric>
#include <span>
#include <string>
#include <vector>

using namespace touchline::league;

namespace {

constexpr std::size_t clubs = 20;
constexpr std::size_t relegated = 3;
constexpr double matches = 380;

struct final_table {
  int goals = 0;
  int home_wins = 0;
  int draws = 0;
  /// From the first to the last.
  std::vector<std::string> names;
  std::vector<double> points;

  [[nodiscard]] bool has(const std::string& name) const {
    return std::ranges::find(names, name) != names.end();
  }
};

using era = std::vector<final_table>;

era real_seasons() {
  std::ifstream in{std::string{touchline::paths::source} + "/tests/data/premier-league.txt"};
  std::string comment;
  std::getline(in, comment);
  era out;
  for (final_table x; in >> x.goals >> x.home_wins >> x.draws; x = {}) {
    for (std::size_t i = 0; i < clubs; ++i)
      in >> x.names.emplace_back() >> x.points.emplace_back();
    out.push_back(x);
  }
  return out;
}

/// Plays a tier, and sorts it by its table.
final_table play(const club_fortunes& fortunes, std::span<std::size_t> tier, match_key& key) {
  final_table out;
  std::map<std::size_t, int> points;
  for (const auto home : tier)
    for (const auto away : tier) {
      if (home == away)
        continue;
      ++key.fixture;
      const auto x = draw_scoreline(fortunes.strength(home), fortunes.strength(away), {}, key);
      const auto won = x.home_goals > x.away_goals ? 1 : 0;
      const auto drawn = x.home_goals == x.away_goals ? 1 : 0;
      out.goals += x.home_goals + x.away_goals;
      out.home_wins += won;
      out.draws += drawn;
      points[home] += 3 * won + drawn;
      points[away] += 3 * (1 - won - drawn) + drawn;
    }
  std::ranges::stable_sort(tier, {}, [&](auto club) { return -points[club]; });
  for (const auto club : tier) {
    out.names.push_back(std::to_string(club));
    out.points.push_back(points[club]);
  }
  return out;
}

/// The highest of three tiers, over 25 seasons.
era simulated_seasons(std::uint64_t seed) {
  constexpr std::array<std::uint32_t, 3> sizes{20, 24, 24};
  club_fortunes fortunes{seed, sizes};
  std::vector<std::size_t> ranking(68);
  std::iota(ranking.begin(), ranking.end(), 0);
  const std::span all{ranking};
  const std::array tiers{all.first(20), all.subspan(20, 24), all.last(24)};
  era out;
  for (match_key key{seed, 0, 0}; key.season < 25; ++key.season) {
    out.push_back(play(fortunes, tiers[0], key));
    play(fortunes, tiers[1], key);
    play(fortunes, tiers[2], key);
    fortunes.end_season(ranking);
    std::ranges::swap_ranges(tiers[0].last(relegated), tiers[1].first(relegated));
    std::ranges::swap_ranges(tiers[1].last(relegated), tiers[2].first(relegated));
  }
  return out;
}

double mean(const std::vector<double>& all) {
  return std::accumulate(all.begin(), all.end(), 0.0) / static_cast<double>(all.size());
}

double deviation(std::vector<double> all) {
  const auto middle = mean(all);
  for (auto& x : all)
    x = (x - middle) * (x - middle);
  return std::sqrt(mean(all));
}

using samples = std::map<std::string, std::vector<double>>;

void observe(const era& seasons, samples& out) {
  for (std::size_t i = 0; i < seasons.size(); ++i) {
    const auto& x = seasons[i];
    out["points of the champion"].push_back(x.points.front());
    out["points of the fourth"].push_back(x.points[3]);
    out["points of the tenth"].push_back(x.points[9]);
    out["points of the last"].push_back(x.points.back());
    out["standard deviation of points"].push_back(deviation(x.points));
    out["goals in a match"].push_back(x.goals / matches);
    out["home wins"].push_back(x.home_wins / matches);
    out["draws"].push_back(x.draws / matches);
    if (i >= 1)
      out["champions in a row"].push_back(x.names[0] == seasons[i - 1].names[0] ? 1 : 0);
    if (i < 2)
      continue;
    for (const auto& name : seasons[i - 2].names)
      if (!seasons[i - 1].has(name))
        out["back at once after relegation"].push_back(x.has(name) ? 1 : 0);
    for (const auto& name : seasons[i - 1].names)
      if (!seasons[i - 2].has(name))
        out["down at once after promotion"].push_back(x.has(name) ? 0 : 1);
  }
}

} // namespace

BOOST_AUTO_TEST_CASE(simulated_decades_are_within_two_standard_errors_of_the_premier_league) {
  samples real;
  observe(real_seasons(), real);
  BOOST_TEST_REQUIRE(real["draws"].size() == 15U);
  samples simulated;
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    observe(simulated_seasons(seed), simulated);
  for (const auto& [name, values] : real) {
    const auto error = deviation(values) / std::sqrt(static_cast<double>(values.size() - 1));
    const auto distance = (mean(simulated[name]) - mean(values)) / error;
    BOOST_TEST_MESSAGE(name << ": real " << mean(values) << ", simulated " << mean(simulated[name])
                            << ", standard errors " << distance);
    BOOST_TEST(std::abs(distance) < 2, name);
  }
}

BOOST_AUTO_TEST_CASE(a_transfer_strengthens_the_buyer_and_a_better_place_pays) {
  club_fortunes plain{7, std::array{2U}};
  auto traded = plain;
  traded.transfer(0, 1, 1);
  BOOST_TEST(traded.strength(0).attack < plain.strength(0).attack);
  BOOST_TEST(traded.strength(1).attack > plain.strength(1).attack);
  auto beaten = plain;
  plain.end_season(std::array<std::size_t, 2>{0, 1});
  beaten.end_season(std::array<std::size_t, 2>{1, 0});
  BOOST_TEST(beaten.strength(0).defence < plain.strength(0).defence);
}
