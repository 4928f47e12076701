#include "league/timetable/relaxed_annealing.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <optional>
#include <utility>

#include "league/simulation/exact_functions.hpp"
#include "league/timetable/hard_weights.hpp"
#include "league/timetable/missing_meetings.hpp"
#include "league/timetable/tolerances.hpp"

namespace touchline::timetable {

namespace {

using tables = rule_tables<short_slot_set>;
using timetable = missing_meetings::timetable;

// The numbers are tuned on instances of the International Timetabling Competition 2021.

/// Hard rules alone are searched at one temperature: their growing weights do the cooling.
constexpr double plain_temperature = 6;
/// For wishes of weight 10.
constexpr double hottest = 9;
constexpr double coldest = 2;

/// The first try for a playable timetable; each further one is three times as long.
constexpr std::uint64_t first_try = 8'000'000;

/// A timetable is seldom whole and free of hard faults at once by chance. So of each round of
/// levels the last ones bring all meetings back and keep them, the more of them the colder it is.
constexpr std::uint64_t round_of_levels = 32;
constexpr double strict_at_last = 0.5;
/// Hard rules weigh so much more beside wishes, and gain with each strict level.
constexpr double firmness = 1.6;
constexpr double pressure_step = 1.15;

/// Heavier hard rules alone would freeze the search. So after a round without a playable timetable
/// the heat rises with them, which makes the wishes count less; after one with, both fall.
constexpr double emphasis_step = 1.2;
constexpr double most_emphasis = 12;

constexpr std::uint64_t steps_between_prices = 1'024;

/// Of 256 steps, so many keep all meetings.
constexpr std::uint64_t whole_moves = 128;

/// What the rules that `board::glance` leaves out seldom make up for. One move in so many is judged
/// in full all the same.
constexpr std::int64_t soft_hope = 30;
constexpr std::int64_t hard_hope = 70;
constexpr std::uint64_t judged_anyway = 64;

/// Weights change from one level to the next, for which the tables are made anew.
std::uint64_t levels_of(std::uint64_t steps) {
  return std::clamp<std::uint64_t>(steps / 50'000, round_of_levels, 1'024);
}

class relaxed_search {
public:
  relaxed_search(const problem& given, const placed_matches& start, const search_options& options)
    : given_{given},
      tables_{given},
      options_{options},
      random_{options.seed},
      missing_{given},
      weights_{given},
      now_{start},
      best_{start, timetable{tables_, start}.total(), 0, false} {}

  search_result run(std::uint64_t steps) {
    const auto for_hard = steps - steps / 8;
    for (auto length = first_try; lacks_playable() && best_.steps < for_hard; length *= 3) {
      const auto left = for_hard - best_.steps;
      find_playable(left < 3 * length ? left : length);
    }
    cool_wishes(steps - best_.steps);
    return std::move(best_);
  }

private:
  [[nodiscard]] bool lacks_playable() const { return best_.value.hard > 0 && !best_.stopped; }

  void find_playable(std::uint64_t steps) {
    weights_ = hard_weights{given_};
    const auto levels = levels_of(steps);
    const auto end = best_.steps + steps;
    for (auto left = levels; left > 0 && lacks_playable(); --left) {
      walk(weights_.weighted(1), plain_temperature, (end - best_.steps) / left);
      weights_.learn(now_, 1 / static_cast<double>(levels));
    }
  }

  void cool_wishes(std::uint64_t steps) {
    std::vector<rule> wishes;
    std::ranges::remove_copy_if(given_.rules, std::back_inserter(wishes), &rule::hard);
    const auto heaviest = wishes.empty() ? 1 : std::ranges::max(wishes, {}, &rule::weight).weight;
    const auto scale = std::sqrt(std::max(heaviest, 1U) / 10.0);
    const auto levels = levels_of(steps);
    const auto share = 1 / static_cast<double>(levels);
    auto pressure = 1.0;
    auto emphasis = 1.0;
    auto was_playable = false;
    for (std::uint64_t level = 0; level < levels && !best_.stopped && best_.value > cost{};
         ++level) {
      const auto done = share * static_cast<double>(level);
      const auto temperature
        = scale * hottest * league::exponential(done * league::logarithm(coldest / hottest));
      const auto to_come = round_of_levels - 1 - level % round_of_levels;
      is_strict_
        = static_cast<double>(to_come) < strict_at_last * std::sqrt(done) * round_of_levels;
      pressure = is_strict_ && missing_.is_whole() ? pressure * pressure_step : 1;
      auto rules = weights_.weighted(firmness * pressure * emphasis
                                     * std::sqrt(temperature / plain_temperature));
      rules.rules.insert(rules.rules.end(), wishes.begin(), wishes.end());
      was_playable |= walk(std::move(rules), emphasis * temperature, steps / levels);
      weights_.learn(now_, share);
      if (to_come == 0) {
        emphasis *= std::exchange(was_playable, false) ? 1 / emphasis_step : emphasis_step;
        emphasis = std::clamp(emphasis, 1.0, most_emphasis);
      }
    }
  }

  /// Goes on from `now_` at one temperature. True if it came by a playable timetable.
  bool walk(problem rules, double temperature, std::uint64_t steps) {
    // Moves keep to the halves, but what it costs not to is for `missing_` to say.
    rules.halves = false;
    tables weighted{rules};
    weighted.halves = given_.halves;
    timetable board{weighted, now_};
    std::optional<cost> lowest;
    placed_matches whole;
    for (const auto end = best_.steps + steps; best_.steps < end; ++best_.steps) {
      if (best_.steps % steps_between_prices == 0)
        missing_.adjust_prices(is_strict_);
      if (step(board, temperature) && missing_.is_whole() && (!lowest || board.total() < *lowest)) {
        lowest = board.total();
        whole = board.matches();
      }
    }
    now_ = board.matches();
    if (lowest)
      if (const auto value = timetable{tables_, whole}.total(); value < best_.value) {
        best_.value = value;
        best_.matches = std::move(whole);
      }
    best_.stopped = options_.report && !options_.report({best_.steps, options_.steps, best_.value});
    return lowest && lowest->hard == 0;
  }

  bool draw(const timetable& board, std::uint64_t bits) noexcept {
    if ((bits & 0xff) >= whole_moves && !(is_strict_ && missing_.is_whole()))
      return missing_.draw_rematch(board, random_, change_);
    const std::array choices{neighbourhood::venues, neighbourhood::part_of_slots,
                             given_.halves ? neighbourhood::part_of_half
                                           : neighbourhood::part_of_teams};
    // Each limit half as often as the one before: large moves are seldom taken.
    constexpr std::array<std::size_t, 8> limits{6, 8, 10, 12, 16, 20, 24, move::most_matches};
    return draw_move(choices[random_.below(choices.size())], board, random_, change_,
                     limits[first_of(bits >> 8 | 0x80)]);
  }

  bool step(timetable& board, double temperature) {
    const auto bits = random_.bits();
    if (!draw(board, bits >> 32))
      return false;
    const auto limit = static_cast<std::int64_t>(
      std::floor(temperature * (tolerance_.drawn(bits) - missing_.count(change_))));
    if (((bits >> 16) % judged_anyway == 0 || is_promising(board, limit))
        && board.try_move(change_, 1, limit)) {
      missing_.keep(change_, board);
      return true;
    }
    missing_.take_back(change_);
    return false;
  }

  bool is_promising(timetable& board, std::int64_t limit) const noexcept {
    const auto now = board.total();
    const auto seen = board.glance(change_);
    return seen.hard + seen.soft <= limit + std::clamp<std::int64_t>(now.hard, 0, hard_hope)
                                      + std::clamp<std::int64_t>(now.soft, 0, soft_hope);
  }

  const problem& given_;
  const tables tables_;
  const search_options& options_;
  const tolerances& tolerance_ = tolerances::all();
  dice random_;
  missing_meetings missing_;
  hard_weights weights_;
  move change_;
  bool is_strict_ = false;
  /// May lack meetings.
  placed_matches now_;
  search_result best_;
};

} // namespace

bool may_be_relaxed(const problem& given) {
  return given.meetings == 2 && !given.has_rests() && given.teams >= 12 && given.teams <= 32;
}

search_result anneal_relaxed(const problem& given, const placed_matches& start,
                             const search_options& options, std::uint64_t steps) {
  return relaxed_search{given, start, options}.run(steps);
}

} // namespace touchline::timetable
