// Links the match desks of a season's cups and divisions, and of the divisions that a team has
// moved between, so that they can share discipline records.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/competitions/cup_links.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// In a season with no more divisions and cups than this, every cup is linked to every other
/// competition. In a larger one, only competitions with a team in common are linked.
inline constexpr int max_fully_linked_divisions = 64;
/// Also the most cups that one competition is linked to.
inline constexpr int max_linked_cups = 32;
/// Teams that suspensions can follow to another division during a season. Beyond that, the one that
/// moved longest ago is forgotten.
inline constexpr int max_moved_teams = 256;

/// Whether all of a season's desks are linked. False if it has no cups.
bool is_fully_linked(const TeamManagerState& state, const std::string& season);

/// Tells all desks of a fully linked season about each other.
void link_desks(const TeamManagerState& state, const std::string& season,
                decision<TeamManagerEvent>& result);

/// Links a cup that has all its teams, and tells its previous season that this one follows.
void link_cup(const TeamManagerState& state, const EnteredCup& cup,
              decision<TeamManagerEvent>& result);

/// In a season that is not fully linked, links a division to the cups of one of its teams.
void link_team(const TeamManagerState& state, const std::string& division,
               const std::string& season, const std::string& team,
               decision<TeamManagerEvent>& result);

/// What is known of a team after one more move.
MovedTeam moved_team_after(const TeamManagerState& state, const TeamMoveLink& move);

/// Applies the event that holds the result of `moved_team_after`.
void store_moved_team(const MovedTeam& moved, TeamManagerState& state);

/// Forgets the moves that are left without any season once a division's is removed. If the season
/// is started again, the teams may be in other divisions.
void forget_moves(const std::string& division, const std::string& season, TeamManagerState& state);

/// Whether a team has moved to or from a division during a season.
bool has_moved_teams(const TeamManagerState& state, const std::string& division,
                     const std::string& season);

/// Tells one division's desk about its links.
void link_division(const TeamManagerState& state, const std::string& division,
                   const std::string& season, decision<TeamManagerEvent>& result);

/// Links all the divisions that a team has been in to each other, and to its cups.
void link_moved_team(const TeamManagerState& state, const MovedTeam& moved,
                     decision<TeamManagerEvent>& result);

/// Unlinks a cup or a division that `state` no longer has.
void unlink_desk(const TeamManagerState& state, const EnteredCup& removed,
                 decision<TeamManagerEvent>& result);

/// Tells the desk of a cup's previous season which season follows it now, if any.
void link_previous_cup(const TeamManagerState& state, const EnteredCup& cup,
                       decision<TeamManagerEvent>& result);

} // namespace touchline::actors
