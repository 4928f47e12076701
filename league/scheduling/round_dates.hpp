// The dates on which a division can play a round, and those on which it does before any search.
#pragma once

#include <vector>

#include <tl/expected.hpp>

#include "league/scheduling/league_plan.hpp"

namespace touchline::scheduling {

/// Dates among which a team has one match: a division's days of one weekend, Friday to Monday, or
/// of the days between two weekends. When that gives too few, each date is a slot of its own.
struct round_slot {
  /// The preferred one first.
  std::vector<date> dates;
  /// Its dates are not among the division's usual days.
  bool midweek = false;

  friend bool operator==(const round_slot&, const round_slot&) = default;
};

struct division_dates {
  /// In the order of their dates.
  std::vector<round_slot> slots;
  /// The slot of each round, ascending.
  std::vector<index> rounds;
};

/// A division has more rounds than the calendar has dates.
struct date_shortage {
  index division = 0;
  std::uint32_t rounds = 0;
  std::uint32_t dates = 0;
};

/// One entry for each division, empty for those that are not drafted. Rounds are spread evenly, and
/// smaller divisions play on dates of the largest, so that spare dates are free in all of them.
tl::expected<std::vector<division_dates>, date_shortage> plan_round_dates(const league_plan& plan);

/// The slot whose preferred date is nearest to a date, among the usual slots if there are any.
index nearest_slot(const std::vector<round_slot>& slots, date day);

} // namespace touchline::scheduling
