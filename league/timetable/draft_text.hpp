#pragma once

#include <string>

#include "league/timetable/season_draft.hpp"
#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// The matches by day, as a league would print them.
std::string list_text(const season_wishes& wishes, const season_draft& draft);

/// A row for each day and a column for each team: whom it plays, in capitals at home.
std::string calendar_text(const season_wishes& wishes, const season_draft& draft);

/// What could not be had, match by match, and what would have to give. One sentence when everything
/// is as it was wished.
std::string report_text(const season_wishes& wishes, const season_draft& draft);

/// The matches as CSV with the columns that POST /v1/imports reads. Unless teams meet twice, the
/// first row says in `season_rules` how often they do.
std::string list_csv(const season_wishes& wishes, const season_draft& draft);

} // namespace touchline::timetable
