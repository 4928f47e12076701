// Who scored in a match, as somebody says it.
#pragma once

#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// An own goal needs no name, because a club seldom knows its opponents' players.
bool is_unnamed_own_goal(const Goal& goal);

/// The most goals of one team in one match; no first-class match has seen more than 36.
inline constexpr uint32_t max_goals = 36;

/// A score has more than `max_goals` for one team.
phrase too_many_goals();

/// What is wrong with the scorers of a match, if anything: they play for another team, have no
/// name, or are more than the score has goals.
std::optional<phrase> check_scorers(const Fixture& fixture, const Score& score,
                                    const google::protobuf::RepeatedPtrField<Goal>& goals);

} // namespace touchline::actors
