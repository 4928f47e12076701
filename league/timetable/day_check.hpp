#pragma once

// The search knows weekends. This holds the days and kick-offs of a finished list against the
// wishes, so that no report calls a wish met that is not.

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "league/timetable/drafted_match.hpp"

namespace touchline::timetable {

/// The places of the matches that break one of the wishes; nothing when it is met, or is not about
/// days. `matches` are in the order of their days.
std::optional<std::set<std::size_t>> check_days(const season_wishes& wishes, const wish& one,
                                                const std::vector<drafted_match>& matches);

} // namespace touchline::timetable
