#pragma once

// Clubs that are at home on a weekday or at a time of their own, and times that change with the
// months.

#include <chrono>
#include <cstdint>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// Friday to Monday. A team has one match at a weekend, and one between two.
bool is_at_weekend(std::chrono::weekday day) noexcept;

/// Gives the wish of each home day its days: the other ones of that part of the week, but for those
/// on which a home match is fixed.
void keep_to_home_days(season_wishes& wishes);

/// When a home match of a team begins on a day whose usual time is `usual`. What is said of the
/// team goes before what is said of all, and a later line before an earlier one.
std::uint32_t kick_off_at_home(const season_wishes& wishes, team_number host, calendar_day day,
                               std::uint32_t usual);

} // namespace touchline::timetable
