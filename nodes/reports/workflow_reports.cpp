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

void add_workflow(const nodes::OpenWorkflow& x, report& out) {
  auto waits = json::array();
  std::string text;
  for (const auto& step : x.waits_for()) {
    waits.push_back(step_json(step));
    text.append(text.empty() ? "" : ", ").append(step_text(step));
  }
  if (const auto others = x.waiting() - waits.size(); others > 0)
    text += text.empty() ? counted(others, "call") : " and " + std::to_string(others) + " more";
  out.table->rows.push_back({x.address(), x.stage(), nodes::time_text(x.began_ms()),
                             std::to_string(x.steps()), text, single_line(x.problem())});
  out.data["workflows"].push_back({{"address", x.address()},
                                   {"stage", x.stage()},
                                   {"began_ms", x.began_ms()},
                                   {"steps", x.steps()},
                                   {"waiting", x.waiting()},
                                   {"waits_for", std::move(waits)},
                                   {"problem", x.problem()}});
}

} // namespace

report_result workflows_report(view_reader& views, const std::string& prefix,
                               const std::string& after, uint32_t limit) {
  report out{{{"workflows", json::array()}, {"total", 0}, {"next", nullptr}, {"incomplete", false}},
             text_table{{{"Workflow"},
                         {"Stage"},
                         {"Started (UTC)", false, 10},
                         {"Steps", true},
                         {"Waiting for", false, 16},
                         {"Problem", false, 10}},
                        {}}};
  if (!nodes::find_view(nodes::open_workflows.name)) {
    out.after = "This application has no workflows.\n";
    return out;
  }
  const auto page
    = views.page(nodes::open_workflows, {.starts_with = prefix, .after = after, .limit = limit});
  if (!page)
    return tl::unexpected{page.error()};
  const auto total = views.count(nodes::open_workflows, {.starts_with = prefix});
  if (!total)
    return tl::unexpected{total.error()};
  for (const auto& x : page->rows)
    add_workflow(x, out);
  out.data["total"] = *total;
  if (!page->next.empty())
    out.data["next"] = page->next;
  out.after = counted(*total, "open workflow") + ".\n" + next_page_text("workflows", page->next);
  if (views.is_incomplete()) {
    out.data["incomplete"] = true;
    out.after += "Workflows that are damaged or blocked are missing. `views` names them.\n";
  }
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
