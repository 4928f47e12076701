// A club or a referee may name a team's players only. The desk does not store squads, so it asks
// the team and decides the command when the reply comes.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/clubs/squad_checks.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// The question to a team, if a command has to wait for one. Call it when the command is otherwise
/// valid, and before anything is disclosed about its players.
/// @{
std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const ResultReport&, const header&);
std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const MatchReport&, const header&);
std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const LineUpReport&, const header&);
std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const PlayerRegister&, const header&);
std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const PlayerSuspend&, const header&);
std::optional<decision<MatchDeskEvent>> ask_about_players(const MatchDeskState& desk,
                                                          const LiveRecord&, const header&);
/// @}

} // namespace touchline::actors
