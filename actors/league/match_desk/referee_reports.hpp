// How a referee's report ranks against the clubs', and what becomes of the referee's score.
//
// A referee's scorers for a team replace the club's. The club can still name the scorers of the
// remaining goals, but a list that leaves out one of the referee's does not count.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"

#include <optional>
#include <string>

namespace touchline::actors {

/// Remembers the scorers in a report, and which club's list they overrule. Call it before the
/// report is applied to `match`.
void remember_scorers(const MatchDeskEvent::Reported& reported, DeskMatch& match);

/// Brings the remembered scorers in line with the match's result and its pending reports.
void update_remembered_scorers(DeskMatch& match);

/// The scorers that count for the home or away team at this score. Nothing if the referee has not
/// named them.
std::optional<google::protobuf::RepeatedPtrField<Goal>> prevailing_scorers(const DeskMatch& match,
                                                                           bool away,
                                                                           const Score& score);

/// Both lists, if the referee's scorers count instead of the home or away club's.
std::optional<ScorerDifference> scorer_difference(const DeskMatch& match, bool away);

/// The cards that clubs reported in `before`, and that `cards` leaves out.
google::protobuf::RepeatedPtrField<Card> overruled_cards(
  const MatchSheet& before, const google::protobuf::RepeatedPtrField<Card>& cards);

/// The score that this referee reported, if any, and what became of it.
std::optional<RefereeScore> referee_score(const DeskMatch& match, const std::string& account);

} // namespace touchline::actors
