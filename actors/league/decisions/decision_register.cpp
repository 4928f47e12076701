#include "actors/league/decisions/decision_register.hpp"

#include "actors/league/decisions/decision_plan.hpp"
#include "messages/runtime/event_checks.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

bool is_running_decision(const TeamDecisionRecord& x) {
  return x.stage() != TeamDecisionRecord::IN_FORCE;
}

refusal still_running() {
  return {CONFLICT, phrase("decision.busy", "Another decision is still being carried out. "
                                            "Try again in a few seconds.")};
}

std::optional<refusal> check_room_for_run(const DecisionRegisterState& all,
                                          const DecisionPlan& plan) {
  const auto is_in_the_way = [&plan](const TeamDecisionRecord& x) {
    return is_running_decision(x) && are_about_same_subject(x.plan(), plan);
  };
  if (std::ranges::count_if(all.decisions(), is_running_decision) < max_running_team_decisions
      && std::ranges::none_of(all.decisions(), is_in_the_way))
    return std::nullopt;
  return still_running();
}

decision<DecisionRegisterEvent> start_decision_run(const DecisionRegisterState& all,
                                                   uint32_t number, TeamDecisionRun run,
                                                   const header& head) {
  run.set_pyramid(head.key());
  run.set_run(std::to_string(all.runs() + 1));
  decision<DecisionRegisterEvent> result;
  result.call(std::move(run), {.tag = std::to_string(number), .timeout = no_timeout}).defer();
  return result;
}

TeamDecisionResult result_of_decision(const TeamDecisionRecord& record) {
  const phrase_parameter decided{"decision", team_decision_sentence(record.plan())};
  const auto text
    = record.stage() == TeamDecisionRecord::MAKING
        ? phrase("decision.made", "{decision}.", {decided})
        : phrase("decision.undone", "This decision was undone: {decision}.", {decided});
  TeamDecisionResult result;
  result.set_decision(record.number());
  result.set_text(text.text());
  result.set_phrase(text.json());
  return result;
}

/// The rejection of a step, and what has happened to the earlier ones.
phrase problem_of_run(const TeamDecisionRecord& record, const DecisionOutcome& outcome) {
  const phrase_parameter problem{"problem", phrase::restored(outcome.problem(), outcome.phrase())};
  if (!outcome.inverse().empty())
    return phrase("decision.partly-done",
                  "{problem} Some other changes had already been made, and could not be taken "
                  "back. Undo the decision in History.",
                  {problem});
  if (record.stage() == TeamDecisionRecord::MAKING && outcome.done() > 0
      && std::ranges::any_of(record.plan().steps(), &DecisionStep::has_rollover))
    return phrase("decision.only-rollover-undone",
                  "{problem} The start of the new season has been undone, but nothing else has "
                  "changed.",
                  {problem});
  return phrase::restored(outcome.problem(), outcome.phrase());
}

/// What is left of a decision after a run.
DecisionRegisterEvent::Settled settlement_of_run(const TeamDecisionRecord& record,
                                                 const DecisionOutcome& outcome) {
  DecisionRegisterEvent::Settled settled;
  settled.set_number(record.number());
  if (record.stage() == TeamDecisionRecord::MAKING) {
    *settled.mutable_undo() = outcome.inverse();
    settled.set_in_force(outcome.code() == OK || !outcome.inverse().empty());
  } else if (outcome.code() != OK) {
    *settled.mutable_undo() = outcome.repeat();
    for (int i = static_cast<int>(outcome.done()); i < record.undo_size(); ++i)
      *settled.add_undo() = record.undo(i);
    settled.set_in_force(true);
  }
  return settled;
}

/// An operator has deleted the workflow, so its progress is not known.
DecisionOutcome outcome_of_lost_run(const refusal& why) {
  DecisionOutcome outcome;
  outcome.set_code(why.code);
  const auto text = phrase("decision.interrupted",
                           "The decision was interrupted. Check the team's matches, cups and "
                           "account, and make the decision again.");
  outcome.set_problem(text.text());
  outcome.set_phrase(text.json());
  return outcome;
}

} // namespace

decided<DecisionRegisterEvent> decision_register::decide(const state& all,
                                                         const TeamDecisionMake& message,
                                                         const header& head) {
  const auto& plan = message.plan();
  for (auto wrong : {check_decision_plan(message.pyramid(), plan), check_room_for_run(all, plan)})
    if (wrong)
      return tl::unexpected{std::move(*wrong)};
  // A team can enter again, and have that entry cancelled in the same way.
  if (plan.kind() != DecisionPlan::ENTRY_CANCELLED && !all.decisions().empty()
      && all.decisions().rbegin()->plan().SerializeAsString() == plan.SerializeAsString())
    return refuse(CONFLICT,
                  phrase("decision.already-made", "This decision has already been made."));
  TeamDecisionRun run;
  *run.mutable_steps() = plan.steps();
  run.set_reason(plan.reason());
  run.set_confirm(true);
  auto result = start_decision_run(all, all.runs() + 1, std::move(run), head);
  auto& started = *result.events.emplace_back().mutable_started();
  started.set_number(all.runs() + 1);
  *started.mutable_plan() = plan;
  started.set_command(head.id);
  return result;
}

decided<DecisionRegisterEvent> decision_register::decide(const state& all,
                                                         const TeamDecisionUndo& message,
                                                         const header& head) {
  const auto at
    = std::ranges::find(all.decisions(), message.decision(), &TeamDecisionRecord::number);
  if (at == all.decisions().end())
    return refuse(NOT_FOUND, phrase("decision.not-in-force",
                                    "This decision has already been undone, or is too old to "
                                    "undo."));
  for (auto wrong :
       {check_decision_steps(message.pyramid(), at->undo()), check_room_for_run(all, at->plan())})
    if (wrong)
      return tl::unexpected{std::move(*wrong)};
  if (is_running_decision(*at))
    return tl::unexpected{still_running()};
  const auto registers
    = [](const DecisionStep& x) { return x.has_registration() || x.has_cup_place(); };
  if (message.team() != at->plan().team() && std::ranges::any_of(at->undo(), registers))
    return refuse(INVALID_ARGUMENT,
                  "This undo brings a team back, so set `team` to \"" + at->plan().team() + "\".");
  for (auto later = all.decisions().end(); --later != at;)
    if (are_about_same_subject(later->plan(), at->plan()))
      return refuse(CONFLICT, phrase("decision.undo-later-first",
                                     "Undo this later decision first: {decision}.",
                                     {{"decision", team_decision_sentence(later->plan())}}));
  TeamDecisionRun run;
  *run.mutable_steps() = at->undo();
  run.set_confirm(message.confirm());
  auto result = start_decision_run(all, at->number(), std::move(run), head);
  auto& undoing = *result.events.emplace_back().mutable_undoing();
  undoing.set_number(at->number());
  undoing.set_command(head.id);
  return result;
}

decided<DecisionRegisterEvent> decision_register::decide(const state& all,
                                                         const replied<TeamDecisionRun>& reply,
                                                         const header&) {
  decision<event> result;
  const auto at = std::ranges::find_if(all.decisions(), [&reply](const TeamDecisionRecord& x) {
    return is_running_decision(x) && std::to_string(x.number()) == reply.tag;
  });
  if (at == all.decisions().end())
    return result;
  const auto outcome = reply.result ? *reply.result : outcome_of_lost_run(reply.result.error());
  *result.events.emplace_back().mutable_settled() = settlement_of_run(*at, outcome);
  if (outcome.code() == OK)
    result.answer_later(at->command(), result_of_decision(*at));
  else
    result.refuse_later(at->command(), static_cast<ErrorCode>(outcome.code()),
                        problem_of_run(*at, outcome));
  return result;
}

void decision_register::apply(state& all, const event& change) {
  auto& decisions = *all.mutable_decisions();
  if (change.has_settled()) {
    const auto at
      = position_of_event(decisions, change.settled().number(), &TeamDecisionRecord::number);
    at->set_stage(TeamDecisionRecord::IN_FORCE);
    at->clear_command();
    *at->mutable_undo() = change.settled().undo();
    if (!change.settled().in_force())
      decisions.erase(at);
    else if (decisions.size() > max_undoable_team_decisions)
      decisions.erase(std::ranges::find_if_not(decisions, is_running_decision));
    return;
  }
  all.set_runs(all.runs() + 1);
  if (change.has_started()) {
    *decisions.Add() = change.started();
    return;
  }
  auto& undone = item_of_event(decisions, change.undoing().number(), &TeamDecisionRecord::number);
  undone.set_stage(TeamDecisionRecord::UNDOING);
  undone.set_command(change.undoing().command());
}

} // namespace touchline::actors
