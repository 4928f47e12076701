#include "nodes/application/open_workflows.hpp"

#include "actors/runtime/workflows/workflow_events.hpp"
#include "messages/runtime/catalogue.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace touchline::nodes {

namespace {

const char* step_kind_name(WorkflowStep::Kind kind) {
  switch (kind) {
    case WorkflowStep::CALL:
      return "call";
    case WorkflowStep::SEND:
      return "send";
    case WorkflowStep::SIGNAL:
      return "signal";
    default:
      return "sleep";
  }
}

/// Matches a journal's inputs with the steps that they end.
class journal_steps {
public:
  void add(const WorkflowTurn& turn) {
    now_ms_ = turn.input().time_ms();
    take(turn.input());
    if (!turn.steps().empty())
      latest_ = steps_.size();
    for (const auto& step : turn.steps())
      begin(step);
    if (turn.stage() == WorkflowTurn::COMPENSATING && !turn.steps().empty()
        && !steps_.back().is_compensation())
      note_compensation();
  }

  /// The journal does not record that a sleep or a wait for a signal has been abandoned. One that
  /// later steps have overtaken counts as passed, unless nothing else keeps the workflow waiting.
  std::vector<StepProgress> finish(bool is_running) && {
    auto is_waiting = false;
    for (auto i = steps_.size(); i-- > 0;) {
      auto& step = steps_[i];
      if (!is_open(i))
        continue;
      const auto is_wait = step.kind() == "sleep" || step.kind() == "signal";
      if (is_wait && (!is_running || (i < latest_ && is_waiting)))
        step.set_state("passed");
      is_waiting = is_waiting || step.kind() != "send";
    }
    return std::move(steps_);
  }

private:
  bool is_open(size_t index) const {
    return index < steps_.size() && steps_[index].state() == "waiting";
  }

  void end(size_t index, const char* state) {
    steps_[index].set_state(state);
    steps_[index].set_ended_ms(now_ms_);
  }

  void begin(const WorkflowStep& step) {
    const auto* info = catalogue_data::find(step.message());
    const auto index = steps_.size();
    auto& out = steps_.emplace_back();
    out.set_number(first_number_ + static_cast<uint32_t>(index));
    out.set_kind(step_kind_name(step.kind()));
    out.set_message(info ? info->name : "");
    out.set_to(step.to());
    out.set_state("waiting");
    out.set_began_ms(now_ms_);
    out.set_is_compensation(step.is_compensation());
    if (step.message() == number_of<WorkflowAwait>) {
      out.set_kind("child");
      const auto follows_start = index > 0 && steps_[index - 1].to() == step.to();
      out.set_message(follows_start ? steps_[index - 1].message() : "");
    }
    if (step.kind() == WorkflowStep::SEND && !(info && info->is_effect))
      end(index, "done");
    if (step.kind() == WorkflowStep::SIGNAL) {
      signals_[step.message()].waits.push_back(index);
      deliver(step.message());
      // A signal that came early lets the workflow go on within the same turn.
      if (!is_open(index))
        latest_ = index;
    }
  }

  /// Release 0.4.0 does not mark compensations. Each is its turn's last step, and the only open
  /// call.
  void note_compensation() {
    const auto is_open_call
      = [](const StepProgress& x) { return x.kind() == "call" && x.state() == "waiting"; };
    if (is_open_call(steps_.back()) && std::ranges::count_if(steps_, is_open_call) == 1)
      steps_.back().set_is_compensation(true);
  }

  void end_call(size_t index, const WorkflowInput& result) {
    const auto& outcome = result.outcome();
    WorkflowResult child;
    if (steps_[index].kind() == "child" && child.ParseFromString(outcome.reply().body())
        && child.outcome().code() != OK) {
      end(index, "failed");
      steps_[index].set_error(child.outcome().text());
      return;
    }
    const auto* failed = outcome.code() == DEADLINE_EXCEEDED ? "timed-out" : "refused";
    // A compensation that finds its target finished counts as done.
    const auto is_done
      = outcome.code() == OK || (!result.too_late_for().empty() && steps_[index].is_compensation());
    end(index, is_done ? "done" : failed);
    steps_[index].set_error(outcome.text());
  }

  void take(const WorkflowInput& input) {
    // A step from before a restart wraps round to an index that is out of range.
    const size_t index = input.step() - first_number_;
    if (input.kind() == WorkflowInput::START) {
      first_number_ = input.step() + 1;
    } else if (input.kind() == WorkflowInput::SIGNAL) {
      ++signals_[input.message().number()].unread;
      deliver(input.message().number());
    } else if (input.kind() == WorkflowInput::TIMER && is_open(index)) {
      end(index, steps_[index].kind() == "sleep" ? "done" : "timed-out");
    } else if (input.kind() == WorkflowInput::RESULT && is_open(index)) {
      end_call(index, input);
    }
  }

  /// Gives a signal to the newest wait for it, because older ones have usually been abandoned.
  void deliver(uint32_t signal) {
    for (auto& [waits, unread] = signals_[signal]; unread > 0 && !waits.empty(); waits.pop_back())
      if (is_open(waits.back())) {
        end(waits.back(), "done");
        --unread;
      }
  }

  struct signal_waits {
    std::vector<size_t> waits;
    size_t unread = 0;
  };

  std::vector<StepProgress> steps_;
  std::map<uint32_t, signal_waits> signals_;
  uint32_t first_number_ = 1;
  /// The steps before this one have been overtaken.
  size_t latest_ = 0;
  int64_t now_ms_ = 0;
};

template <class Turns>
std::vector<StepProgress> steps_of_journal(const Turns& journal, bool is_running) {
  journal_steps steps;
  for (const auto& turn : journal)
    steps.add(turn);
  return std::move(steps).finish(is_running);
}

/// Null if the workflow is not open.
const char* open_stage_name(const WorkflowState& state) {
  if (!state.paused().empty())
    return "paused";
  if (state.stage() == WorkflowTurn::RUNNING || state.stage() == WorkflowTurn::RESTARTED)
    return state.is_cancelling() ? "cancelling" : "running";
  if (state.stage() == WorkflowTurn::COMPENSATING)
    return "compensating";
  return state.open_calls() > 0 ? "finishing" : nullptr;
}

/// Null if the workflow has not ended.
const char* final_stage_name(const WorkflowState& state) {
  switch (state.stage()) {
    case WorkflowTurn::COMPLETED:
      return "completed";
    case WorkflowTurn::FAILED:
      return "failed";
    case WorkflowTurn::CANCELLED:
      return "cancelled";
    default:
      return nullptr;
  }
}

rows<OpenWorkflow> open_workflow_rows(const std::string& address, const WorkflowState& state) {
  const auto* stage = open_stage_name(state);
  if (!stage)
    return {};
  auto row = summary_of_workflow(address, state);
  row.set_stage(stage);
  if (state.journal().empty())
    row.set_waiting(state.open_calls());
  auto steps = steps_of_workflow(state);
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    row.set_steps(step->number());
    // The wait for a child's end also stands for the call that started it.
    const auto next = std::next(step);
    if (step->state() != "waiting"
        || (next != steps.end() && next->kind() == "child" && next->state() == "waiting"
            && next->to() == step->to()))
      continue;
    row.set_waiting(row.waiting() + 1);
    if (row.waits_for_size() < max_listed_waits)
      *row.add_waits_for() = std::move(*step);
  }
  return {{address, std::move(row)}};
}

rows<OpenWorkflow> failed_workflow_rows(const std::string& address, const WorkflowState& state) {
  if (!actors::has_failed(state.stage()))
    return {};
  return {{{final_stage_name(state), address}, summary_of_workflow(address, state)}};
}

} // namespace

void add_open_workflows(detail::application_parts& app) {
  for (const auto& kind : app.kinds) {
    if (!kind.workflow)
      continue;
    const auto add = [&](const view<OpenWorkflow>& to, auto* rows_at) {
      const auto rows_of
        = [rows_at, prefix = kind.name + '/'](const std::string& key, const WorkflowState& state) {
            return rows_at(prefix + key, state);
          };
      app.views.push_back(detail::view_adapter<OpenWorkflow>::source(to, kind.name, rows_of, {}));
    };
    add(open_workflows, open_workflow_rows);
    add(failed_workflows, failed_workflow_rows);
  }
}

bool is_open_workflow(const WorkflowState& state) {
  return open_stage_name(state) != nullptr;
}

OpenWorkflow summary_of_workflow(const std::string& address, const WorkflowState& state) {
  OpenWorkflow row;
  row.set_address(address);
  if (const auto* ended = final_stage_name(state))
    row.set_stage(ended);
  else if (const auto* open = open_stage_name(state))
    row.set_stage(open);
  row.set_problem(state.paused().empty() ? state.failure() : state.paused());
  if (!state.journal().empty())
    row.set_began_ms(state.journal(0).input().time_ms());
  row.set_ended_ms(state.ended_ms());
  if (state.parent().has_run())
    row.set_parent(state.parent().address());
  row.set_reruns(state.run());
  return row;
}

std::vector<StepProgress> steps_of_workflow(const WorkflowState& state) {
  return steps_of_journal(state.journal(), state.stage() == WorkflowTurn::RUNNING);
}

std::vector<StepProgress> steps_of_ended_workflow(const std::vector<WorkflowTurn>& journal) {
  return steps_of_journal(journal, false);
}

} // namespace touchline::nodes
