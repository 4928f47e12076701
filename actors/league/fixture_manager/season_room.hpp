// How much one season of a division can hold. The fixture manager and the check of an import both
// use these rules.
#pragma once

#include "touchline/phrase.hpp"

#include <optional>

namespace touchline::actors {

/// Points adjustments in one season.
inline constexpr int max_adjustments = 256;

/// Each says why `added` more cannot join the `present` ones, if so.
std::optional<phrase> check_season_team_room(int present, int added);
std::optional<phrase> check_match_room(int present, int added);
std::optional<phrase> check_adjustment_room(int present, int added);

} // namespace touchline::actors
