// A new list of one division in full rounds, drafted by league/scheduling.
#pragma once

#include <cstdint>
#include <vector>

#include "league/timetable/season_calendar.hpp"
#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

struct rounded_matches {
  placed_matches matches;
  /// The round of each match, from 1.
  std::vector<std::uint32_t> rounds;
};

/// Drafts by the wishes that league/scheduling knows: closed dates, venues, fixed matches, grounds
/// and teams that take turns. The caller must check the result against `rules`, which are those of
/// `wishes` for `slots`. Spare slots are used only if `with_spare`. No matches if the slots are too
/// few.
rounded_matches draft_full_rounds(const season_wishes& wishes,
                                  const std::vector<season_slot>& slots, const problem& rules,
                                  bool with_spare, std::uint64_t seed, std::uint64_t steps);

} // namespace touchline::timetable
