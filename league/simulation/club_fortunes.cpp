#include "league/simulation/club_fortunes.hpp"

#include <algorithm>

#include "league/simulation/exact_functions.hpp"

namespace touchline::league {

namespace {

// Fitted to the Premier League from 2010-11 to 2024-25: tests/league/simulation/club_fortunes_test.cpp says
// how near they come.

/// The worth of a rank falls with its logarithm: the first and the sixth club are further apart
/// than the first and the last of the fourth tier.
constexpr double steepness = 0.31;
/// About so many clubs are alike at the top.
constexpr double shared_top = 1.6;

/// What of a club's means is its money; the rest is its following.
constexpr double money_share = 0.6;
/// What of its money a club has from the last season.
constexpr double income_share = 0.3;

/// Standard deviations of how good a side is, and of how much it prefers attack to defence.
constexpr double side_spread = 0.1;
constexpr double style_spread = 0.06;
/// What stays of a side from one season to the next, and what is new. Their squares add up to 1.
constexpr double side_kept = 0.28;
constexpr double side_renewed = 0.96;

/// What the dearest player is worth. Chosen, not fitted.
constexpr double dearest_player = 0.03;

/// `rank` is from 0; the tenth club is about average.
double worth_of(std::size_t rank) noexcept {
  constexpr double average = 10;
  const auto squares = static_cast<double>(rank * rank) + shared_top * shared_top;
  return -steepness * logarithm(squares / (average * average)) / 2;
}

} // namespace

club_fortunes::club_fortunes(std::uint64_t seed, std::span<const std::uint32_t> tier_sizes)
  : draws_{counter_draw{seed}.stream("fortunes of clubs")} {
  for (const auto size : tier_sizes) {
    const auto above = clubs_.size();
    for (const auto place : draws_.stream("ranks").stream(above).shuffled(size)) {
      const auto worth = worth_of(above + place);
      clubs_.push_back({worth, worth, new_side(clubs_.size())});
    }
  }
}

team_strength club_fortunes::new_side(std::size_t club) const noexcept {
  const auto draws = draws_.stream("sides").stream(club).stream(season_);
  const auto quality = side_spread * draws.normal(0);
  const auto style = style_spread * draws.normal(1);
  return {quality + style, quality - style};
}

team_strength club_fortunes::strength(std::size_t club) const noexcept {
  const auto& x = clubs_[club];
  const auto means = money_share * x.money + (1 - money_share) * x.following;
  return {std::clamp(means + x.side.attack, -max_strength, max_strength),
          std::clamp(means + x.side.defence, -max_strength, max_strength)};
}

void club_fortunes::transfer(std::size_t seller, std::size_t buyer, double fee) noexcept {
  const auto buy = [](fortune& club, double worth) {
    club.side.attack += worth;
    club.side.defence += worth;
    club.money -= worth;
  };
  buy(clubs_[buyer], dearest_player * fee);
  buy(clubs_[seller], -dearest_player * fee);
}

void club_fortunes::end_season(std::span<const std::size_t> ranking) noexcept {
  ++season_;
  for (std::size_t rank = 0; rank < ranking.size(); ++rank) {
    auto& club = clubs_[ranking[rank]];
    club.money += income_share * (worth_of(rank) - club.money);
    const auto fresh = new_side(ranking[rank]);
    club.side = {side_kept * club.side.attack + side_renewed * fresh.attack,
                 side_kept * club.side.defence + side_renewed * fresh.defence};
  }
}

void club_fortunes::replace(std::size_t club) noexcept {
  // With the same following, or a league would lose its large clubs one by one.
  clubs_[club].money = worth_of(clubs_.size());
  clubs_[club].side = new_side(club);
}

} // namespace touchline::league
