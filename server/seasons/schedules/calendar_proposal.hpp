// A calendar for a season that has none stored: from its fixtures, or from the season before.
#pragma once

#include "messages/league/matches/schedules.hpp"
#include "messages/runtime/error.hpp"
#include "touchline/entity_access.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::server {

/// The season's stored calendar, with what it lacks inferred from the fixtures: match days and
/// kick-off times, teams' own home days, the first and last date, and long gaps as closed dates.
/// Cups say nothing about these, but a gap that a cup fills is not closed.
Calendar working_calendar(const LeagueSeason& season);

/// The calendar of `before` for `season`, `years` later on the same weekdays; 24 December to
/// 1 January keep their dates. Leaves out short closures, which were postponements or movable
/// holidays, and teams and divisions that are gone. The dates of its cups' rounds become cup dates.
Calendar calendar_after(const LeagueSeason& before, const LeagueSeason& season, int years);

/// The working calendar of a season, or one from the latest earlier season if that has no dates.
/// Empty when there is nothing to go by. Blocks.
tl::expected<Calendar, refusal> propose_calendar(entity_access& access, const std::string& pyramid,
                                                 const std::string& season);

} // namespace touchline::server
