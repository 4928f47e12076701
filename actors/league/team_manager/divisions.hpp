// What the team manager does for a league's divisions. It knows which season each of them plays, so
// their terms reach the seasons through it.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/competitions/divisions.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// The teams and divisions of the league `pyramid`.
TeamDirectory team_directory(const TeamManagerState& state, const std::string& pyramid);

/// Handle team.survey and division.configure.
decided<TeamManagerEvent> survey_teams(const TeamManagerState& now, const TeamSurvey& message,
                                       const header& head);
decided<TeamManagerEvent> configure_division(const TeamManagerState& now,
                                             const DivisionConfigure& message, const header& head);

/// Gives a new season its division's terms, if it has any.
void configure_new_season(const TeamManagerState& state, const std::string& division,
                          const std::string& season, decision<TeamManagerEvent>& result);

/// Applies the event of division.configure.
void store_division(const DivisionConfigure& configured, TeamManagerState& state);

/// Sends the terms of the named teams' divisions to their newest seasons again.
decided<TeamManagerEvent> recheck_divisions(const TeamManagerState& now,
                                            const DivisionRecheck& message);

} // namespace touchline::actors
