// A team that enters a division takes the dates of one that has left it.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"

#include <string>
#include <vector>

namespace touchline::actors {

/// Gives the open and new `matches` of `team` the rounds, dates and times of the matches that
/// `replaced` will not play, and says how many open ones it has dated. A date is not free if it is
/// before both `today` and the division's latest result, or if the opponent has another match on
/// it. Any other match of `team` on one of those dates is postponed. Revisions stay as they are.
int take_vacant_dates(const FixtureManagerState& season, const std::string& team,
                      const std::string& replaced, const std::string& today,
                      std::vector<Fixture>& matches);

} // namespace touchline::actors
