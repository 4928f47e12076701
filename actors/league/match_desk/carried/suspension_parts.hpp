// A player's unserved suspensions are carried as parts, which the next season adds up.
#pragma once

#include "messages/league/matches/match_sheets.pb.h"

#include <cstdint>

namespace touchline::actors {

/// The longest sum, in matches. It must not exceed what player.suspend accepts.
inline constexpr uint32_t max_carried_matches = 100;

/// Whether two carried suspensions name the same match or decision of an earlier season.
bool have_common_origin(const Suspension& a, const Suspension& b);

/// Whether both are for the same key or, without keys, for the same name in the same team.
bool are_for_same_player(const Suspension& a, const Suspension& b);

/// Adds one unserved suspension to another. The sum applies as widely as the wider of them.
void add_to_suspension(const Suspension& part, Suspension& sum);

} // namespace touchline::actors
