// Scorers that are reported when a match already has its result, or is about to get it.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/matches/match_desk.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The club's own team, if its report names or removes its scorers.
google::protobuf::RepeatedPtrField<std::string> teams_with_scorers(const ResultReport& report);

/// The teams whose scorers a match report names or removes.
google::protobuf::RepeatedPtrField<std::string> teams_with_scorers(const Fixture& match,
                                                                   const MatchReport& report);

/// Passes on the scorers that a club names for its own team, unless the referee's overrule them.
/// `before` and `after` are the match without and with the report.
void send_later_scorers(const DeskMatch& before, const DeskMatch& after, const ResultReport& report,
                        const header& head, decision<MatchDeskEvent>& result);

/// The same for a referee or the league, who name the scorers of both teams. `match` is as it was
/// before the report.
void send_later_scorers(const DeskMatch& match, const MatchReport& report, const header& head,
                        decision<MatchDeskEvent>& result);

/// If the league changes a result to or from a referee's disputed score, passes on the scorers that
/// were reported with the new result. `desk` has the match as it is now.
void send_decided_scorers(const DeskMatch& before, const MatchDeskState& desk,
                          decision<MatchDeskEvent>& result);

} // namespace touchline::actors
