#include "league/scheduling/draft_search.hpp"

#include <array>

#include "league/scheduling/draft_moves.hpp"
#include "league/simulation/exact_functions.hpp"

namespace touchline::scheduling {

namespace {

/// How often each kind of move is tried, in the order of `move_kind`.
using move_shares = std::array<index, static_cast<std::size_t>(move_kind::move_out) + 1>;

/// A value that changes geometrically during a stage.
struct stage_ramp {
  double from;
  double to;

  [[nodiscard]] double at(double progress) const {
    return from * league::exponential(progress * league::logarithm(to / from));
  }
};

struct search_stage {
  move_shares moves;
  /// Its steps, as a percentage of the search's. Few drafts need all stages.
  std::uint64_t percent;
  stage_ramp temperature;
  /// Conflicts start cheap, so that the search can pass through them.
  stage_ramp conflict_price;
};

// The shares: swap_teams, swap_partners, reverse, reverse_chain, swap_rounds, shift_within,
// shift_division, shift_league, retime, move_out.

/// Teams look for their places in the round robins, whose home and away patterns stay perfect.
constexpr search_stage seating{{24, 8, 0, 0, 0, 4, 0, 1, 8, 0}, 35, {120, 8}, {60, 120}};
/// Single matches are reversed and change rounds.
constexpr search_stage bending{{6, 1, 60, 20, 6, 4, 0, 1, 8, 0}, 35, {22, 5}, {50, 600}};
/// Divisions take spare dates for whole rounds.
constexpr search_stage staggering{{8, 1, 60, 20, 6, 2, 8, 1, 8, 0}, 20, {30, 5}, {200, 1'000}};
/// Matches that still conflict leave their rounds.
constexpr move_shares all_moves{4, 1, 40, 10, 4, 1, 3, 1, 20, 120};
constexpr search_stage moving_out{all_moves, 40, {50, 5}, {900, price::out_of_order}};
/// As a last resort, they leave their phases too.
constexpr search_stage forcing{all_moves, 10, {20, 4}, {price::out_of_order, price::conflict}};
constexpr search_stage polishing{all_moves, 5, {3, 0.1}, {price::conflict, price::conflict}};

class draft_annealer {
public:
  draft_annealer(const league_plan& plan, const std::vector<division_dates>& dates,
                 std::uint64_t seed, std::uint64_t steps)
    : board_{plan, dates, seed},
      dice_{seed},
      moves_{plan, dates, board_, dice_},
      steps_{steps} {
    for (std::size_t at = 0; at < tolerances_.size(); ++at)
      tolerances_[at] = -league::logarithm((static_cast<double>(at) + 0.5)
                                           / static_cast<double>(tolerances_.size()));
  }

  std::vector<match> run() {
    if (board_.matches().empty())
      return {};
    remember_if_best();
    cool(seating, true);
    if (!is_untroubled())
      cool(bending, false);
    for (const auto* stage : {&staggering, &moving_out, &forcing})
      if (board_.cost().conflicts > 0)
        cool(*stage, false);
    cool(polishing, false);
    std::vector<match> found;
    for (const auto& x : best_)
      found.push_back(board_.dated(x));
    return found;
  }

private:
  static constexpr std::uint64_t levels = 200;

  [[nodiscard]] bool is_untroubled() const {
    return board_.cost().conflicts == 0 && board_.cost().compromises == 0;
  }

  void remember_if_best() {
    if (const auto value = board_.cost().weighed(price::conflict);
        best_.empty() || value < lowest_) {
      lowest_ = value;
      best_ = board_.matches();
    }
  }

  void find_troubled() {
    troubled_.clear();
    for (index number = 0; number < board_.matches().size(); ++number)
      if (board_.is_troubled(number))
        troubled_.push_back(number);
  }

  index draw_match() {
    return troubled_.empty() || dice_.below(2) == 0 ? dice_.below(board_.matches().size())
                                                    : troubled_[dice_.below(troubled_.size())];
  }

  void cool(const search_stage& stage, bool stops_when_untroubled) {
    constexpr std::uint64_t whole = 100;
    std::vector<move_kind> kinds;
    for (std::size_t kind = 0; kind < stage.moves.size(); ++kind)
      kinds.insert(kinds.end(), stage.moves[kind], static_cast<move_kind>(kind));
    const auto start = board_.steps();
    std::uint64_t next_look = 0;
    for (std::uint64_t level = 1; level <= levels; ++level) {
      const auto progress = static_cast<double>(level) / levels;
      const auto temperature = stage.temperature.at(progress);
      const auto conflict_price = static_cast<std::int64_t>(stage.conflict_price.at(progress));
      while (board_.steps() - start < steps_ * stage.percent / whole * level / levels) {
        if (stops_when_untroubled && is_untroubled())
          return remember_if_best();
        if (board_.steps() >= next_look) {
          find_troubled();
          next_look = board_.steps() + 2 * board_.matches().size();
        }
        const auto kind = kinds[dice_.below(kinds.size())];
        auto& change = moves_.draw(kind, draw_match());
        const auto tolerance = temperature * tolerances_[dice_.below(tolerances_.size())];
        board_.try_change(change, conflict_price, static_cast<std::int64_t>(tolerance));
      }
      remember_if_best();
    }
  }

  draft_board board_;
  search_dice dice_;
  move_maker moves_;
  std::uint64_t steps_;
  /// How much worse a change may be, in units of the temperature: exponentially distributed.
  std::array<double, 4096> tolerances_{};
  std::vector<index> troubled_;
  std::vector<board_match> best_;
  std::int64_t lowest_ = 0;
};

} // namespace

std::vector<match> search_draft(const league_plan& plan, const std::vector<division_dates>& dates,
                                std::uint64_t seed, std::uint64_t steps) {
  return draft_annealer{plan, dates, seed, steps}.run();
}

} // namespace touchline::scheduling
