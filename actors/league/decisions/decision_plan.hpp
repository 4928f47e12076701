// What can be said about a team decision from its plan alone.
#pragma once

#include "messages/league/decisions/team_decisions.hpp"
#include "touchline/entity.hpp"

#include <optional>
#include <set>
#include <string>

namespace touchline::actors {

inline constexpr int max_decision_steps = 256;

using decision_steps = google::protobuf::RepeatedPtrField<DecisionStep>;

/// The key of the competition that a step changes. Empty for none.
const std::string& competition_of_step(const DecisionStep& step);

/// Refuses steps that are malformed, or that name a competition or account of another league.
std::optional<refusal> check_decision_steps(const std::string& pyramid,
                                            const decision_steps& steps);

/// The same for a new decision.
std::optional<refusal> check_decision_plan(const std::string& pyramid, const DecisionPlan& plan);

/// Whether two decisions change the same team or club.
bool are_about_same_subject(const DecisionPlan& first, const DecisionPlan& second);

/// Such as "Ash Rovers were expelled", without a full stop.
phrase team_decision_sentence(const DecisionPlan& plan);

} // namespace touchline::actors
