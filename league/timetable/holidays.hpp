#pragma once

// Holidays that leagues call by their names.

#include <string_view>
#include <utility>
#include <vector>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// Names in lower case, each with its days in the year that begins at `start`. A name stands before
/// those that are part of it.
std::vector<std::pair<std::string_view, day_range>> holidays_from(calendar_day start);

} // namespace touchline::timetable
