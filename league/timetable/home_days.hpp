#pragma once

// Clubs that are at home on a weekday or at a time of their own, and times that change with the
// months.

#include <chrono>
#include <cstdint>
#include <optional>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// Friday to Monday. A team has one match at a weekend, and one between two.
bool is_at_weekend(std::chrono::weekday day) noexcept;

/// Gives the wish of each home day its days: the other ones of that part of the week, but for those
/// on which a home match is fixed.
void keep_to_home_days(season_wishes& wishes);

/// When a home match of a team begins on a day, if a wish for all teams says so, or one for this
/// team. A later line goes before an earlier one.
std::optional<std::uint32_t> kick_off_of_league(const season_wishes& wishes, team_number host,
                                                calendar_day day);
std::optional<std::uint32_t> kick_off_of_club(const season_wishes& wishes, team_number host,
                                              calendar_day day);

} // namespace touchline::timetable
