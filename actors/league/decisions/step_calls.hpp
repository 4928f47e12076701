// The messages that carry out each kind of step of a team decision.
#pragma once

#include "messages/league/competitions/cups.hpp"
#include "messages/league/decisions/team_decisions.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "touchline/workflow.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

using decision_run = workflow_for<TeamDecisionRun>;

/// What all steps of a run share.
struct step_terms {
  std::string pyramid;
  std::string reason;
  bool confirm = false;
};

inline step_terms terms_of_run(const TeamDecisionRun& run) {
  return {run.pyramid(), run.reason(), run.confirm()};
}

/// False for the inverse of a step that changed nothing, or that cannot be taken back.
inline bool has_step_change(const DecisionStep& step) {
  return step.change_case() != DecisionStep::CHANGE_NOT_SET;
}

/// The commands of steps, which the preview and History also try on copies of the seasons.
TeamWithdraw withdrawal_command(const DecisionStep::Withdrawal& step, const std::string& reason);
TeamReinstate reinstatement_command(const DecisionStep::Withdrawal& step, bool confirm);
SeasonAgree agreement_command(const DecisionStep::NextSeason& step);

/// The cup's teams without the step's team, or with it again. Nothing if they are already so.
std::optional<CupUpdate> cup_place_command(const Cup& cup, const DecisionStep& step);

/// Why a season would reject the step, if it would. Changes nothing.
task<std::optional<refusal>> try_decision_step(decision_run& w, step_terms terms,
                                               DecisionStep step);

/// Carries out a step, and returns the one that takes it back.
task<tl::expected<DecisionStep, refusal>> run_decision_step(decision_run& w, step_terms terms,
                                                            DecisionStep step);

} // namespace touchline::actors
