#include "nodes/reports/workflow_reports.hpp"

#include "nodes/application/installed_views.hpp"
#include "nodes/application/open_workflows.hpp"
#include "nodes/records/flow_text.hpp"
#include "text/counted.hpp"

#include <algorithm>

namespace touchline::reports {

using nlohmann::json;

namespace {

json step_json(const nodes::StepProgress& x) {
  return {{"number", x.number()},     {"kind", x.kind()},
          {"message", x.message()},   {"to", x.to()},
          {"state", x.state()},       {"began_ms", x.began_ms()},
          {"ended_ms", x.ended_ms()}, {"error", x.error()}};
}

std::string step_text(const nodes::StepProgress& x) {
  return x.kind() + (x.message().empty() ? "" : ' ' + x.message())
         + (x.to().empty() ? "" : " to " + x.to());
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
  return {{"address", x.address()}, {"stage", x.stage()},     {"began_ms", x.began_ms()},
          {"steps", x.steps()},     {"waiting", x.waiting()}, {"waits_for", std::move(waits)},
          {"problem", x.problem()}};
}

} // namespace

text_table workflows_table(const std::vector<nodes::OpenWorkflow>& rows) {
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
             workflows_table(found->rows)};
  if (!nodes::find_view(nodes::open_workflows.name)) {
    out.after = "This application has no workflows.\n";
    return out;
  }
  for (const auto& x : found->rows)
    out.data["workflows"].push_back(workflow_json(x));
  if (!found->effects_error.empty())
    out.data["effects_error"] = found->effects_error;
  out.after
    = (filter.is_empty() ? counted(found->total, "open workflow")
                         : counted(found->total, "open workflow matches", "open workflows match"))
      + ".\n" + next_page_text("workflows", found->next) + workflows_warning(*found);
  return out;
}

report steps_report(const WorkflowState& state, const std::vector<Timer>& timers) {
  report out{json::array(), text_table{{{"Step", true},
                                        {"Action", false, 16},
                                        {"State"},
                                        {"Started (UTC)", false, 10},
                                        {"Ended (UTC)", false, 10},
                                        {"Error", false, 10}},
                                       {}}};
  for (auto& x : nodes::steps_of_workflow(state)) {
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
