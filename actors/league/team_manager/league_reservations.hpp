// Reservations of league keys. Creating a league takes many commands; a reservation keeps two
// creators from sending theirs to the same league.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/clubs/teams.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors {

/// How long a reservation lasts after it was made or renewed.
inline constexpr int64_t reservation_ms = 3'600'000;
/// Reservations that one pyramid holds at the same time.
inline constexpr int max_reservations = 2'048;

/// The team manager's decision about `league.reserve`.
decided<TeamManagerEvent> reserve_league(const TeamManagerState& pyramid,
                                         const LeagueReserve& message, const header& head);

/// Stores a reservation, replacing the league's previous one, and drops those that have expired.
void store_reservation(const LeagueReservation& reservation, TeamManagerState& pyramid);

/// Drops a league's reservation, if it has one.
void release_reservation(const std::string& league, TeamManagerState& pyramid);

} // namespace touchline::actors
