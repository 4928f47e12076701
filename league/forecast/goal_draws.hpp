#pragma once

// Draws results for expected goals that are others in every draw, faster than a distribution could
// be made for each.

#include "league/simulation/match_model.hpp"

#include <array>
#include <cstdint>
#include <vector>

namespace touchline::forecast {

/// The logarithm of expected goals in whole steps, so that adding two of them is exact. A rate is
/// rounded to within 1 %.
class log_rate {
public:
  constexpr log_rate() = default;
  explicit log_rate(double logarithm) noexcept;

  friend constexpr log_rate operator+(log_rate a, log_rate b) noexcept {
    a.steps_ += b.steps_;
    return a;
  }

  /// Half-way between two rates, on the scale of their logarithms.
  friend constexpr log_rate middle(log_rate a, log_rate b) noexcept {
    a.steps_ = (a.steps_ + b.steps_) / 2;
    return a;
  }

private:
  friend class goal_draws;

  static constexpr int steps_per_level = 256;
  static constexpr int levels_per_unit = 64;

  std::int32_t steps_ = 0;
};

/// Scorelines of Dixon and Coles for any two rates between `min_goal_rate` and `max_goal_rate`:
/// both sides' goals by Walker's alias method, and then the correction, which moves narrow wins
/// to 0-0 and 1-1.
class goal_draws {
public:
  /// @param low_score_correction from -0.16 to 0
  explicit goal_draws(double low_score_correction);

  /// The scoreline that 64 uniform bits choose.
  [[nodiscard]] league::scoreline pick(log_rate home, log_rate away,
                                       std::uint64_t bits) const noexcept {
    const auto& hosts = levels_[level_of(home)];
    const auto& visitors = levels_[level_of(away)];
    const auto home_goals = hosts.goals(static_cast<std::uint32_t>(bits >> 40U));
    auto away_goals = visitors.goals(static_cast<std::uint32_t>(bits >> 16U) & goal_bits);
    if (home_goals + away_goals == 1) {
      const auto chance = static_cast<std::uint32_t>(bits) & 0xffffU;
      if (chance < (home_goals == 0 ? hosts : visitors).corrected)
        away_goals = home_goals;
    }
    return {static_cast<std::uint8_t>(home_goals), static_cast<std::uint8_t>(away_goals)};
  }

private:
  /// For the column of the alias method, and the height within it.
  static constexpr std::uint32_t goal_bits = 0xff'ffffU;
  static constexpr std::uint32_t height_bits = 20;

  struct rate_level {
    /// Of each number of goals: the height under which the column is its own, times 16, plus the
    /// goals above it.
    std::array<std::uint32_t, league::max_drawn_goals + 1> columns{};
    /// The chance that the other side's 1-0 is corrected, in units of 2^-16.
    std::uint32_t corrected = 0;

    [[nodiscard]] std::uint32_t goals(std::uint32_t bits) const noexcept {
      const auto column = bits >> height_bits;
      const auto entry = columns[column];
      return (bits & ((1U << height_bits) - 1)) < entry >> 4U ? column : entry & 0xfU;
    }
  };

  [[nodiscard]] std::size_t level_of(log_rate rate) const noexcept;
  static rate_level level_for(double rate, double low_score_correction);

  std::vector<rate_level> levels_;
  std::int32_t lowest_;
};

inline std::size_t goal_draws::level_of(log_rate rate) const noexcept {
  const auto level = (rate.steps_ >> 8) - lowest_;
  const auto highest = static_cast<std::int32_t>(levels_.size()) - 1;
  return static_cast<std::size_t>(level < 0 ? 0 : level > highest ? highest : level);
}

} // namespace touchline::forecast
