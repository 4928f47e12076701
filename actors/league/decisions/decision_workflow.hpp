// Carries out the steps of a team decision or its undo. Address: decision/PYRAMID/RUN.
#pragma once

#include "messages/league/decisions/team_decisions.hpp"
#include "touchline/workflow.hpp"

namespace touchline::actors {

/// If a step is rejected, the earlier ones are taken back. The outcome is the reply either way.
/// A run never expires, because a league's file would then no longer show which records it caused.
task<> run_team_decision(workflow_for<TeamDecisionRun>& w, TeamDecisionRun run);

} // namespace touchline::actors
