// How simulated clubs rise and fall over decades.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "league/simulation/counter_draw.hpp"
#include "league/simulation/match_model.hpp"

namespace touchline::league {

/// The models of simulations. In the first, every club drifts around the same average, which makes
/// leagues too level; it stays for what was begun with it. The second is `club_fortunes`.
inline constexpr std::uint32_t drifting_model = 1;
inline constexpr std::uint32_t newest_model = 2;

/// A club is as strong as its following, its money and its present side make it. The following
/// stays, money follows the club's places of the last years, and a side lasts a few seasons.
/// Clubs are numbered from 0, from the highest tier down.
class club_fortunes {
public:
  /// Before the first season. `tier_sizes` is from the highest tier down.
  club_fortunes(std::uint64_t seed, std::span<const std::uint32_t> tier_sizes);

  [[nodiscard]] team_strength strength(std::size_t club) const noexcept;

  /// A player makes his new side stronger, and the club that sold him richer. `fee` is a share of
  /// the highest there is, from 0 to 1.
  void transfer(std::size_t seller, std::size_t buyer, double fee) noexcept;

  /// Pays the clubs by their places and renews their sides. `ranking` has each club once: the final
  /// tables, from the highest tier down.
  void end_season(std::span<const std::size_t> ranking) noexcept;

  /// A club from below the lowest tier takes over a number.
  void replace(std::size_t club) noexcept;

private:
  /// On the scale of `team_strength`.
  struct fortune {
    double following = 0;
    double money = 0;
    team_strength side;
  };

  [[nodiscard]] team_strength new_side(std::size_t club) const noexcept;

  counter_draw draws_;
  std::uint64_t season_ = 0;
  std::vector<fortune> clubs_;
};

} // namespace touchline::league
