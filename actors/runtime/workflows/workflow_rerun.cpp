#include "actors/runtime/workflows/workflow_rerun.hpp"

#include "actors/runtime/calls/failed_by_operator.hpp"
#include "actors/runtime/workflows/workflow_events.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

namespace touchline::actors {

namespace {

bool asks_to_cancel(const WorkflowInput& input) {
  return input.kind() == WorkflowInput::CANCEL || input.kind() == WorkflowInput::DEADLINE;
}

/// The names of the compensations that were called. Touchline 0.4 does not mark them.
std::set<std::string> compensations_of(std::span<const WorkflowTurn> journal) {
  std::set<std::string> names;
  for (const auto& turn : journal)
    for (const auto& step : turn.steps()) {
      const auto* info = catalogue_data::find(step.message());
      const auto is_last_call = turn.stage() == WorkflowTurn::COMPENSATING
                                && &step == &*turn.steps().rbegin()
                                && step.kind() == WorkflowStep::CALL;
      if (step.is_compensation() || (is_last_call && step.message() != number_of<WorkflowAwait>))
        names.insert(info ? info->name : std::to_string(step.message()));
    }
  return names;
}

/// An effect that has succeeded, or may have, keeps its key, so that the service does not act
/// twice. A service may also remember a refusal, and does not know that a compensation has undone
/// its work.
void renew_keys(std::span<const WorkflowTurn> journal, bool has_compensated, WorkflowRun& run) {
  std::map<uint32_t, uint32_t> renewed;
  for (const auto& renewal : run.renewals())
    renewed[renewal.step()] = renewal.run();
  run.clear_renewals();
  if (has_compensated)
    return run.set_keys(run.number());
  for (const auto& turn : journal)
    if (const auto why = to_result(turn.input().outcome()).outcome;
        why.code != OK && why.code != DEADLINE_EXCEEDED && !is_failed_by_operator(why))
      renewed[turn.input().step()] = run.number();
  for (const auto& [step, number] : renewed) {
    auto& renewal = *run.add_renewals();
    renewal.set_step(step);
    renewal.set_run(number);
  }
}

/// Whether an input from after the rerun's first step still counts.
bool is_kept(const WorkflowInput& input, uint32_t first_step) {
  const auto ends_step
    = input.kind() == WorkflowInput::RESULT || input.kind() == WorkflowInput::TIMER;
  return input.kind() == WorkflowInput::SIGNAL || (ends_step && input.step() < first_step);
}

/// A child is only run again by its start, so its two steps stay together.
uint32_t with_start_of_child(std::span<const WorkflowTurn> journal, uint32_t step) {
  auto number = journal.front().input().step();
  for (const auto& turn : journal)
    for (int i = 0; i < turn.steps_size(); ++i)
      if (++number == step && i > 0 && turn.steps(i).message() == number_of<WorkflowAwait>)
        return step - 1;
  return step;
}

} // namespace

tl::unexpected<refusal> cannot_rerun(const std::string& address, const std::string& why) {
  return refuse(CONFLICT,
                storable_text("The workflow " + address + " cannot be run again. " + why));
}

std::optional<refusal> check_rerun(const WorkflowState& state, const std::string& address) {
  if (state.stage() == WorkflowTurn::COMPLETED)
    return cannot_rerun(address, "It has completed. Start another one with a new key.").value();
  if (!state.paused().empty())
    return cannot_rerun(address, "It is paused. Retry its dead letter instead.").value();
  if (!has_failed(state.stage()))
    return cannot_rerun(address, "It has not ended yet. Wait, or cancel it first.").value();
  if (state.open_calls() > 0)
    return cannot_rerun(address, "Effects that it has sent are still pending. Wait for them, or "
                                 "end them with `effects fail`.")
      .value();
  return std::nullopt;
}

rerun_plan plan_fresh_run(WorkflowInput start, uint32_t run) {
  rerun_plan plan;
  plan.rewind.set_run(run);
  plan.input = std::move(start);
  plan.input.mutable_run()->set_number(run);
  plan.input.mutable_run()->set_keys(run);
  return plan;
}

tl::expected<rerun_plan, std::string> plan_rerun(const workflow_definition& definition,
                                                 const std::string& address,
                                                 const WorkflowRerun& message, uint32_t run) {
  std::vector<WorkflowTurn> journal{message.journal().begin(), message.journal().end()};
  if (journal.empty() || journal.front().input().kind() != WorkflowInput::START)
    return tl::unexpected<std::string>{"Its start is missing from its records."};
  const auto compensations = compensations_of(journal);
  auto& keys = *journal.front().mutable_input()->mutable_run();
  keys.set_number(run);
  renew_keys(journal, !compensations.empty(), keys);
  auto steps = journal.front().input().step();
  if (message.step() != 0 && message.step() <= steps)
    return tl::unexpected{
      fmt::format("It restarted after step {0}. Choose a later step than {0}.", steps)};
  rerun_point from{with_start_of_child(journal, std::max(message.step(), steps + 1))};
  const auto keeps_steps = from.first_step > steps + 1;

  rerun_plan plan;
  plan.rewind.set_run(run);
  plan.run = std::make_unique<workflow_run>(definition, address);
  auto turn = journal.begin();
  const auto is_cancellation
    = [&] { return asks_to_cancel(turn->input()) && !plan.run->is_committed(); };
  const auto steps_after = [&] { return steps + static_cast<uint32_t>(turn->steps_size()); };
  for (; turn != journal.end() && turn->stage() == WorkflowTurn::RUNNING && !is_cancellation()
         && steps_after() < from.first_step && keeps_steps;
       steps = steps_after(), ++turn) {
    if (auto problem = plan.run->replay(*turn); !problem.empty())
      return tl::unexpected{problem + " Or choose an earlier step."};
    *plan.rewind.add_journal() = *turn;
  }
  if (turn == journal.end())
    return tl::unexpected<std::string>{"Its end is missing from its records."};
  if (is_cancellation()) {
    // A turn that only starts the timers again takes its place.
    plan.input.set_kind(WorkflowInput::RETRY);
  } else {
    from.replaced = *turn;
    plan.input = turn->input();
    steps = steps_after();
  }
  if (from.first_step > steps + 1)
    return tl::unexpected{fmt::format("It did not reach step {}. Choose step {} or an earlier one.",
                                      message.step(), steps + 1)};
  if (keeps_steps && !compensations.empty() && !message.despite_compensations())
    return tl::unexpected{fmt::format(
      "Its compensations ({}) may have undone the steps before step {}. Run it from its start, or "
      "confirm that it should run despite its compensations.",
      fmt::join(compensations, ", "), from.first_step)};
  for (const auto& later : std::ranges::subrange{std::next(turn), journal.end()}) {
    if (!is_kept(later.input(), from.first_step))
      continue;
    plan.inputs.push_back(later.input());
    if (later.input().kind() == WorkflowInput::TIMER)
      from.fired.insert(later.input().step());
  }
  plan.run->prepare_rerun(std::move(from));
  return plan;
}

} // namespace touchline::actors
