// What a draft is judged by.
#pragma once

#include <cstdint>

namespace touchline::scheduling {

struct draft_cost {
  /// Double bookings, matches at closed grounds, and broken constraints that are not preferences.
  std::int32_t conflicts = 0;
  /// The prices of what a league without shared grounds or rules would not need.
  std::int32_t compromises = 0;
  /// The prices of home and away runs and of the choice of dates, which every draft has.
  std::int32_t shape = 0;

  /// As one number, for a price of each conflict.
  [[nodiscard]] std::int64_t weighed(std::int64_t conflict_price) const noexcept {
    return conflicts * conflict_price + compromises + shape;
  }

  draft_cost& operator+=(const draft_cost& other) noexcept {
    conflicts += other.conflicts;
    compromises += other.compromises;
    shape += other.shape;
    return *this;
  }

  draft_cost& operator-=(const draft_cost& other) noexcept {
    conflicts -= other.conflicts;
    compromises -= other.compromises;
    shape -= other.shape;
    return *this;
  }
};

/// The prices say what gives way to what.
namespace price {

// Compromises, for each match.
inline constexpr std::int32_t other_kick_off = 14;
inline constexpr std::int32_t other_day = 30;
inline constexpr std::int32_t broken_preference = 400;
inline constexpr std::int32_t out_of_round = 600;
inline constexpr std::int32_t slot_from_round = 2;
/// On top of `out_of_round`: played among the matches of another meeting.
inline constexpr std::int32_t out_of_order = 3'000;

// Shape.
/// A team is at home, or away, twice running; on top of that, three times running.
inline constexpr std::int32_t two_running = 10;
inline constexpr std::int32_t three_running = 80;
/// For each home match too many or too few in a team's season.
inline constexpr std::int32_t imbalance = 1'500;
/// For each round by which a return match comes too soon.
inline constexpr std::int32_t early_return = 15;
/// For each slot in which any division plays.
inline constexpr std::int32_t used_date = 300;
/// Times the square of the slots by which a round has left its evenly spread date.
inline constexpr std::int32_t uneven_round = 3;
inline constexpr std::int32_t midweek_match = 700;

/// More than anything else that one match can cost.
inline constexpr std::int64_t conflict = 20'000;

} // namespace price

} // namespace touchline::scheduling
