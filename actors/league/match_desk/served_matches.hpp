// Which results count towards a suspension. This is decided once, when a match gets its result, so
// that a later change to the rules or the table leaves a served suspension served.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace touchline::actors {

/// Whether a desk's match has a result, even one that no longer counts in the table.
bool has_any_result(const Fixture& match);

/// Who that result was awarded to.
Award award_of(const Fixture& match);

/// What the desk must remember about a match that it is told of, if anything. The result of a match
/// without a date takes the date of `time_ms`.
std::optional<ResultNote> note_for_result(const MatchDeskState& desk, const Fixture& told,
                                          const SeasonRuling::Terms& terms, int64_t time_ms,
                                          std::string_view time_zone);

/// A match as suspensions see it, without its cards and its phase. A corrected score changes
/// nothing here, so it is not sent to other desks.
SharedRecord::Match match_for_suspensions(const DeskMatch& match);

} // namespace touchline::actors
