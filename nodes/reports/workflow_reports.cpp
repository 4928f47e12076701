#include "nodes/reports/workflow_reports.hpp"

#include "actors/runtime/workflows/workflow_history.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/application/open_workflows.hpp"
#include "nodes/records/flow_text.hpp"
#include "text/counted.hpp"

#include <algorithm>

namespace touchline::reports {

using nlohmann::json;

namespace {

json step_json(const nodes::StepProgress& x) {
  return {{"number", x.number()},
          {"kind", x.kind()},
          {"message", x.message()},
          {"to", x.to()},
          {"state", x.state()},
          {"began_ms", x.began_ms()},
          {"ended_ms", x.ended_ms()},
          {"error", x.error()},
          {"compensation", x.is_compensation()}};
}

std::string step_text(const nodes::StepProgress& x) {
  if (x.kind() == "child")
    return "child " + x.to();
  return (x.is_compensation() ? "compensation" : x.kind())
         + (x.message().empty() ? "" : ' ' + x.message()) + (x.to().empty() ? "" : " to " + x.to());
}

std::string waits_text(const nodes::OpenWorkflow& x) {
  std::string text;
  for (const auto& step : x.waits_for())
    text.append(text.empty() ? "" : ", ").append(step_text(step));
  if (const auto others = x.waiting() - static_cast<uint32_t>(x.waits_for_size()); others > 0)
    text += text.empty() ? counted(others, "call") : " and " + std::to_string(others) + " more";
  return text;
}

json workflow_json(const nodes::OpenWorkflow& x) {
  auto waits = json::array();
  for (const auto& step : x.waits_for())
    waits.push_back(step_json(step));
  return {{"address", x.address()},  {"stage", x.stage()},     {"began_ms", x.began_ms()},
          {"steps", x.steps()},      {"waiting", x.waiting()}, {"waits_for", std::move(waits)},
          {"problem", x.problem()},  {"parent", x.parent()},   {"reruns", x.reruns()},
          {"ended_ms", x.ended_ms()}};
}

text_table open_workflows_table(const std::vector<nodes::OpenWorkflow>& rows) {
  text_table out{{{"Workflow"},
                  {"Stage"},
                  {"Started (UTC)", false, 10},
                  {"Steps", true},
                  {"Waiting for", false, 16},
                  {"Problem", false, 10}},
                 {}};
  for (const auto& x : rows)
    out.rows.push_back({x.address(), x.stage(), nodes::time_text(x.began_ms()),
                        std::to_string(x.steps()), waits_text(x), single_line(x.problem())});
  return out;
}

text_table ended_workflows_table(const std::vector<nodes::OpenWorkflow>& rows) {
  text_table out{
    {{"Workflow"}, {"Stage"}, {"Ended (UTC)", false, 10}, {"Reruns", true}, {"Problem", false, 16}},
    {}};
  for (const auto& x : rows)
    out.rows.push_back({x.address(), x.stage(), nodes::time_text(x.ended_ms()),
                        std::to_string(x.reruns()), single_line(x.problem())});
  return out;
}

tl::expected<std::vector<nodes::StepProgress>, refusal> read_workflow_steps(
  const storage::store& from, const std::string& address, uint64_t position,
  const WorkflowState& state) {
  if (!state.journal().empty() || state.stage() == WorkflowTurn::NOT_STARTED)
    return nodes::steps_of_workflow(state);
  return actors::read_last_journal(from, address, position).map(nodes::steps_of_ended_workflow);
}

} // namespace

text_table workflows_table(const std::vector<nodes::OpenWorkflow>& rows,
                           const workflow_filter& filter) {
  auto out = filter.wants_ended() ? ended_workflows_table(rows) : open_workflows_table(rows);
  if (std::ranges::all_of(rows, [](const auto& x) { return x.parent().empty(); }))
    return out;
  out.columns.push_back({"Parent", false, 10});
  for (size_t i = 0; i < rows.size(); ++i)
    out.rows[i].push_back(rows[i].parent());
  return out;
}

std::string workflows_warning(const found_workflows& found) {
  std::string out;
  if (found.is_incomplete)
    out += "Workflows that are damaged or blocked are missing. `views` names them.\n";
  if (!found.effects_error.empty())
    out += "Failing effects may be missing. " + found.effects_error + '\n';
  return out;
}

report_result workflows_report(view_reader& views, const std::string& prefix,
                               const std::string& after, uint32_t limit, const call_source& calls,
                               const workflow_filter& filter) {
  const auto found = find_workflows(views, prefix, after, limit, calls, filter);
  if (!found)
    return tl::unexpected{found.error()};
  report out{{{"workflows", json::array()},
              {"total", found->total},
              {"next", found->next.empty() ? json() : json(found->next)},
              {"incomplete", found->is_incomplete}},
             workflows_table(found->rows, filter)};
  if (!nodes::find_view(nodes::open_workflows.name)) {
    out.after = "This application has no workflows.\n";
    return out;
  }
  for (const auto& x : found->rows)
    out.data["workflows"].push_back(workflow_json(x));
  if (!found->effects_error.empty())
    out.data["effects_error"] = found->effects_error;
  const auto noun = (filter.wants_ended() ? filter.stage : "open") + " workflow";
  out.after = (filter.is_empty() ? counted(found->total, noun)
                                 : counted(found->total, noun + " matches", noun + "s match"))
              + ".\n" + next_page_text("workflows", found->next) + workflows_warning(*found);
  return out;
}

report stage_report(const std::string& address, const WorkflowState& state) {
  const auto x = nodes::summary_of_workflow(address, state);
  report out{{{"stage", x.stage()},
              {"problem", x.problem()},
              {"parent", x.parent()},
              {"reruns", x.reruns()}}};
  const auto add = [&out](const char* name, const std::string& value) {
    if (!value.empty())
      out.before.append(name).append(": ").append(value).append("\n");
  };
  add("Stage", x.stage());
  add("Problem", single_line(x.problem()));
  add("Parent", x.parent());
  add("Reruns", x.reruns() > 0 ? std::to_string(x.reruns()) : "");
  return out;
}

report_result steps_report(const storage::store& from, const std::string& address,
                           uint64_t position, const WorkflowState& state,
                           const std::vector<Timer>& timers) {
  auto steps = read_workflow_steps(from, address, position, state);
  if (!steps)
    return tl::unexpected{std::move(steps.error())};
  report out{json::array(), text_table{{{"Step", true},
                                        {"Action", false, 16},
                                        {"State"},
                                        {"Started (UTC)", false, 10},
                                        {"Ended (UTC)", false, 10},
                                        {"Error", false, 10}},
                                       {}}};
  for (auto& x : *steps) {
    // A step's timer runs only while the workflow still refers to the step.
    if (x.state() == "passed"
        && std::ranges::count(timers, std::to_string(x.number()), &Timer::name) > 0)
      x.set_state("waiting");
    out.data.push_back(step_json(x));
    out.table->rows.push_back({std::to_string(x.number()), step_text(x), x.state(),
                               nodes::time_text(x.began_ms()), nodes::time_text(x.ended_ms()),
                               single_line(x.error())});
  }
  return out;
}

} // namespace touchline::reports
