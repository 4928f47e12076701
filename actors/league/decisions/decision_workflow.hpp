// Carries out the steps of a team decision or its undo. Address: decision/PYRAMID/RUN.
#pragma once

#include "messages/league/decisions/team_decisions.hpp"
#include "touchline/workflow.hpp"

#include <chrono>

namespace touchline::actors {

/// How long an operator can inspect a run. The register keeps what an undo needs.
inline constexpr std::chrono::hours finished_decision_lifetime{24};

/// If a step is rejected, the earlier ones are taken back. The outcome is the reply either way.
task<> run_team_decision(workflow_for<TeamDecisionRun>& w, TeamDecisionRun run);

} // namespace touchline::actors
