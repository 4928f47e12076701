// The demo league's cup, which has reached the quarter-finals.
#pragma once

#include "messages/league/competitions/cups.hpp"
#include "server/shared/reads/season_client.hpp"

#include <chrono>

namespace touchline::demo {

/// Creates a cup for all teams and one guest, plays its first two rounds and draws the third.
/// `cup` has the key, the season and the season's rules. `sunday` is the latest Sunday.
void play_cup(server::season_client& client, CupCreate cup, std::chrono::sys_days sunday);

} // namespace touchline::demo
