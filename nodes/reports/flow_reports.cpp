#include "nodes/reports/flow_reports.hpp"

#include "nodes/records/flow_json.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/views/stored_views.hpp"

#include <sstream>

namespace touchline::reports {

namespace {

std::string open_step_text(const nodes::open_step& step) {
  if (step.is_workflow)
    return "the workflow " + step.to;
  return (step.is_unanswered ? "the answer to " : "") + step.message + " to " + step.to
         + (step.dead_letter.empty() ? "" : " (dead letter)");
}

std::string waits_for(const nodes::flow_summary& x) {
  std::string out;
  for (auto& step : x.open)
    out += (out.empty() ? "" : ", ") + open_step_text(step);
  for (auto& step : x.lost)
    out += (out.empty() ? "" : ", ") + std::string{"lost "} + step.message + " to " + step.to;
  return out;
}

text_table flow_counts_table(const nodes::flow_counts& counts) {
  text_table out{
    {{"Flow"}, {"Completed", true}, {"Running", true}, {"Overdue", true}, {"Lost a step", true}},
    {}};
  for (const auto& [name, count] : counts)
    if (const auto [completed, running, overdue] = count.by_state;
        completed + running + overdue + count.lost > 0)
      out.rows.push_back({name, std::to_string(completed), std::to_string(running),
                          std::to_string(overdue), std::to_string(count.lost)});
  return out;
}

} // namespace

std::optional<nodes::flow_request> flow_request_of(std::string state, size_t limit,
                                                   const std::string& after) {
  nodes::flow_request out{std::move(state), limit, nodes::flow_cursor::parse(after)};
  if (!after.empty() && !out.after)
    return std::nullopt;
  return out;
}

report_result flows_report(const record_source& from, const nodes::flow_request& what,
                           int64_t now_ms, view_reader* views) {
  const auto derived = views ? nullptr : nodes::read_views_from(from.store);
  const auto page = nodes::list_flows(from.store, what, now_ms, views ? views : derived.get());
  if (!page)
    return read_failure(page.error());
  text_table table{{{"State"},
                    {"Started (UTC)", false, 12, "began-(utc)"},
                    {"Flow", false, 10},
                    {"ID"},
                    {"Waiting for", false, 12, "waits-for"}},
                   {}};
  for (const auto& x : page->flows)
    table.rows.push_back({std::string{name_of(x.state_at(now_ms))}, nodes::time_text(x.began_ms),
                          nodes::flow_name(x.message), x.id, waits_for(x)});
  report out{nodes::flows_json(*page, now_ms)};
  out.before = to_text(flow_counts_table(page->counts), {});
  out.csv = to_csv(table);
  if (!table.rows.empty()) {
    out.before += '\n';
    out.table = std::move(table);
    out.after = from.command("flow ID") + " shows one in detail.\n";
  }
  if (page->next)
    out.after += next_page_text("flows", page->next->text());
  if (!page->warning.empty())
    out.after += page->warning + '\n';
  return out;
}

report_result flow_report(const record_source& from, const std::string& id, int64_t now_ms,
                          const std::function<std::string(const nodes::flow_story&)>& draw) {
  const auto story = nodes::read_flow(from.store, id);
  if (!story)
    return read_failure(story.error());
  if (story->steps.empty())
    return refuse(NOT_FOUND,
                  nodes::no_such_flow(id) + " List flows with " + from.command("flows") + '.');
  std::ostringstream text;
  if (draw)
    text << draw(*story);
  else
    print_flow_story(text, *story, now_ms);
  return report{nodes::flow_json(*story, now_ms), {}, text.str()};
}

} // namespace touchline::reports
