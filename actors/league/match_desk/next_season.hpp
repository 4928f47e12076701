// What a match desk passes on to the next season. Settings go once. Unserved suspensions are sent
// again whenever they change, to the desk of each team's next division or to the cup's next desk.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors {

/// The further seasons in which a suspension stays listed while its player has no team.
inline constexpr uint32_t max_seasons_without_team = 3;

/// Whether news says that a division's next season has just started. It does not if it repeats a
/// finished season to a desk that asked for it.
bool starts_next_season(const MatchDeskState& before, const DeskNews& news);

/// Passes on a division's settings when its next season starts.
void carry_over_division(const MatchDeskState& desk, const DeskNews& news, const header& head,
                         decision<MatchDeskEvent>& result);

/// Passes on a cup's own settings when its next season is created.
void carry_over_cup(const MatchDeskState& desk, const std::string& next_season, const header& head,
                    decision<MatchDeskEvent>& result);

/// Tells the next season's desks of any change to the suspensions that are still to be served. A
/// division passes on those that apply in it, and a cup the others. `after` is the state after
/// `made`.
void pass_on_suspensions(const MatchDeskState& before, const MatchDeskState& after,
                         const header& head, decision<MatchDeskEvent>& made);

/// Counts the transfers in a change to the league's people that come after the season's end.
void count_later_transfers(const PersonLinks& change, MatchDeskState& desk);

} // namespace touchline::actors
