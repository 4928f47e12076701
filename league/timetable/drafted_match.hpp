#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// A match of a list that was made from wishes.
struct drafted_match {
  calendar_day day;
  std::uint32_t kick_off = 0;
  /// From 1.
  std::uint32_t round = 0;
  team_number home = 0;
  team_number away = 0;
  /// Empty for the home team's own.
  std::string ground;
  /// Its place in the list that is mended, and its round there, if it has one.
  std::optional<std::size_t> kept = {};
  std::string kept_round = {};
  /// That list has it without a date.
  bool was_postponed = false;

  [[nodiscard]] std::string round_name() const {
    return kept_round.empty() ? "Round " + std::to_string(round) : kept_round;
  }
};

} // namespace touchline::timetable
