#pragma once

// Days that are named by their place in the week, the month or the season.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// What read_days() reads, and "Sundays", "Sundays in December", "the first Saturday of each
/// month", "the last Saturday in April": each as a day of its own, up to the longest season.
tl::expected<std::vector<day_range>, std::string> read_recurring_days(std::string_view text,
                                                                      calendar_day start);

/// "round 3", "the opening day", "the first or last day": from 1, and -1 for the last round.
/// Nothing when the text names something else.
std::optional<std::vector<int>> read_rounds(std::string_view text);

} // namespace touchline::timetable
