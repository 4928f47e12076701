// Drafts the fixtures of a league's divisions together. Nothing is stored.
#pragma once

#include "messages/league/matches/schedules.hpp"
#include "messages/runtime/error.hpp"

#include <tl/expected.hpp>

namespace touchline::server {

/// The most divisions of one draft.
inline constexpr int max_drafted_divisions = 64;

/// `season` is the one that the request names, as read_league_season gives it; it may have no
/// divisions. Refuses when the calendar has too few dates. Takes up to a few seconds.
tl::expected<ScheduleDraft, refusal> draft_schedule(LeagueSeason season, const DraftRequest& asked);

} // namespace touchline::server
