#pragma once

#include <cstdint>
#include <vector>

#include "league/timetable/problem.hpp"
#include "league/timetable/season_calendar.hpp"
#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// True if a wish keeps a match off a day.
bool keeps_off(const wish& one, pairing match, calendar_day day);

/// The wishes as rules of a problem whose slots are those of the calendar. A rule's origin is its
/// place in `season_wishes::wishes`.
problem rules_of(const season_wishes& wishes, const std::vector<season_slot>& slots);

/// The wish that puts a match on exactly this day; null when none does.
const wish* wish_naming(const season_wishes& wishes, pairing match, calendar_day day);

} // namespace touchline::timetable
