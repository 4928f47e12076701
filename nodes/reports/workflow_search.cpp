#include "nodes/reports/workflow_search.hpp"

#include "messages/runtime/address_pattern.hpp"
#include "nodes/application/installed_views.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <map>

namespace touchline::reports {

namespace {

using nodes::OpenWorkflow;
/// By the beginning of their ids: the caller's address and #.
using calls_by_caller = std::map<std::string, std::vector<EffectsReport::Call>>;

/// Skips the calls of other entities, so each request serves at least one of these workflows.
calls_by_caller read_workflow_calls(const std::vector<OpenWorkflow>& rows, const call_source& calls,
                                    std::string& error) {
  calls_by_caller out;
  for (const auto& x : rows)
    out.try_emplace(x.address() + '#');
  EffectsList page;
  page.set_limit(max_page_rows);
  for (auto caller = out.begin(); calls && caller != out.end();) {
    page.set_after(std::max(page.after(), caller->first));
    const auto found = calls(page);
    if (!found) {
      error = found.error();
      break;
    }
    if (!found->missing_partitions().empty())
      error = "Some partitions are not ready. Check `partitions`.";
    for (const auto& call : found->calls())
      if (const auto at = out.find(call.id().substr(0, call.id().rfind('#') + 1)); at != out.end())
        at->second.push_back(call);
    if (found->next().empty())
      break;
    page.set_after(found->next());
    // A colon sorts after every call's number.
    while (caller != out.end() && caller->first + ':' <= found->next())
      ++caller;
  }
  return out;
}

void add_failing_effect(OpenWorkflow& workflow, const std::vector<EffectsReport::Call>& calls) {
  const auto is_failing = [](const auto& x) { return !x.error().empty(); };
  const auto first = std::ranges::find_if(calls, is_failing);
  if (first == calls.end())
    return;
  auto text = first->effect() + " is failing (" + counted(first->attempts(), "attempt");
  if (const auto others = std::count_if(first + 1, calls.end(), is_failing); others > 0)
    text += ", and " + counted(static_cast<uint64_t>(others), "more failing call");
  text += "): " + first->error();
  workflow.set_problem(workflow.problem().empty() ? text : text + " | " + workflow.problem());
}

bool has_address_stage_and_age(const OpenWorkflow& x, const workflow_filter& filter) {
  const auto time_ms = filter.wants_ended() ? x.ended_ms() : x.began_ms();
  if ((filter.before_ms || filter.after_ms) && time_ms == 0)
    return false;
  return (!filter.address || filter.address(x.address()))
         && (filter.stage.empty() || x.stage() == filter.stage)
         && time_ms <= filter.before_ms.value_or(INT64_MAX)
         && time_ms > filter.after_ms.value_or(INT64_MIN);
}

/// A row lists only the first waiting steps, and none once the function has ended, so the pending
/// calls of effects count too.
bool is_waiting_for(const OpenWorkflow& x, const std::vector<EffectsReport::Call>& calls,
                    const std::string& pattern) {
  const auto fits
    = [&pattern](const std::string& text) { return !text.empty() && fits_pattern(pattern, text); };
  const auto& steps = x.waits_for();
  return pattern.empty() || (steps.empty() && x.waiting() > 0 && fits("call"))
         || std::any_of(steps.begin(), steps.end(),
                        [&](const auto& step) {
                          return fits(step.kind()) || fits(step.message()) || fits(step.to());
                        })
         || std::ranges::any_of(calls, fits, &EffectsReport::Call::effect);
}

/// The rows that a search looks at.
struct workflow_range {
  view<OpenWorkflow> of;
  view_range all;
};

tl::expected<found_workflows, refusal> read_workflow_page(view_reader& views,
                                                          const workflow_range& where,
                                                          const std::string& after, uint32_t limit,
                                                          const call_source& calls) {
  auto range = where.all;
  range.after = after;
  range.limit = limit;
  auto page = views.page(where.of, range);
  if (!page)
    return tl::unexpected{page.error()};
  const auto total = views.count(where.of, where.all);
  if (!total)
    return tl::unexpected{total.error()};
  found_workflows out{std::move(page->rows), *total, std::move(page->next)};
  const auto pending = read_workflow_calls(out.rows, calls, out.effects_error);
  for (auto& x : out.rows)
    add_failing_effect(x, pending.at(x.address() + '#'));
  return out;
}

/// Its cursor is the last address of the previous page.
tl::expected<found_workflows, refusal> scan_workflows(view_reader& views,
                                                      const workflow_range& where,
                                                      const std::string& after, size_t limit,
                                                      const call_source& calls,
                                                      const workflow_filter& filter) {
  found_workflows out;
  auto range = where.all;
  range.limit = max_page_rows;
  for (auto has_more = true; has_more;) {
    auto page = views.page(where.of, range);
    if (!page)
      return tl::unexpected{page.error()};
    std::erase_if(page->rows, [&](const auto& x) { return !has_address_stage_and_age(x, filter); });
    const auto needs_calls
      = out.rows.size() < limit || !filter.waiting_for.empty() || !filter.problem.empty();
    const auto pending
      = read_workflow_calls(page->rows, needs_calls ? calls : call_source{}, out.effects_error);
    for (auto& x : page->rows) {
      const auto& own = pending.at(x.address() + '#');
      add_failing_effect(x, own);
      if (!is_waiting_for(x, own, filter.waiting_for) || !x.problem().contains(filter.problem))
        continue;
      ++out.total;
      if (x.address() <= after)
        continue;
      if (out.rows.size() < limit)
        out.rows.push_back(std::move(x));
      else
        out.next = out.rows.back().address();
    }
    has_more = !page->next.empty();
    range.after = std::move(page->next);
  }
  return out;
}

} // namespace

tl::expected<found_workflows, refusal> find_workflows(view_reader& views, const std::string& prefix,
                                                      const std::string& after, size_t limit,
                                                      const call_source& calls,
                                                      const workflow_filter& filter) {
  if (!nodes::find_view(nodes::open_workflows.name))
    return found_workflows{};
  const auto is_ended = filter.wants_ended();
  const workflow_range where{
    is_ended ? nodes::failed_workflows : nodes::open_workflows,
    {.prefix = is_ended ? view_key{filter.stage} : view_key{}, .starts_with = prefix}};
  const auto own_calls = is_ended ? call_source{} : calls;
  const auto takes_all = is_ended ? !filter.has_more_than_stage() : filter.is_empty();
  auto out = takes_all && limit <= max_page_rows
               ? read_workflow_page(views, where, after, static_cast<uint32_t>(limit), own_calls)
               : scan_workflows(views, where, after, limit, own_calls, filter);
  if (out)
    out->is_incomplete = views.is_incomplete();
  return out;
}

} // namespace touchline::reports
