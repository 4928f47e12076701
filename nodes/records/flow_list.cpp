#include "nodes/records/flow_list.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/application/installed_views.hpp"
#include "nodes/application/open_workflows.hpp"
#include "nodes/records/message_rules.hpp"
#include "nodes/records/workflow_flows.hpp"
#include "storage/streams/record_facts.hpp"
#include "storage/streams/survey_flows.hpp"
#include "touchline/detail/workflow_context.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <utility>

namespace touchline::nodes {

namespace {

using storage::result;
using flows_by_id = std::map<std::string, flow_summary>;

constexpr auto completed_index = static_cast<size_t>(flow_state::completed);

flow_cursor cursor_of(const flow_summary& x) {
  return {x.began_ms, x.id};
}

bool is_chosen(const flow_summary& x, const flow_request& what, int64_t now_ms) {
  if (what.after && !(*what.after < cursor_of(x)))
    return false;
  if (what.state == "lost")
    return !x.lost.empty();
  return what.state.empty() ? !x.open.empty() || !x.lost.empty()
                            : name_of(x.state_at(now_ms)) == what.state;
}

void choose_page(flows_by_id flows, const flow_request& what, int64_t now_ms, flow_page& out) {
  for (auto& [id, x] : flows)
    if (is_chosen(x, what, now_ms))
      out.flows.push_back(std::move(x));
  std::ranges::stable_sort(out.flows, std::ranges::greater{}, &flow_summary::began_ms);
  if (out.flows.size() > what.limit) {
    out.flows.resize(what.limit);
    out.next = cursor_of(out.flows.back());
  }
}

flow_counts empty_counts() {
  flow_counts counts;
  for (const auto& known : catalogue_data::flows())
    counts[known.name];
  return counts;
}

std::vector<std::string> counted_names(const flow_summary& x) {
  auto names = x.parts;
  names.push_back(flow_name(x.message));
  return names;
}

void count_flow(const flow_summary& x, int64_t now_ms, flow_counts& counts) {
  for (const auto& name : counted_names(x)) {
    ++counts[name].by_state.at(static_cast<size_t>(x.state_at(now_ms)));
    counts[name].lost += x.lost.empty() ? 0U : 1U;
  }
}

/// Counts every flow as completed, and then corrects that for those in `unfinished`.
flow_counts count_surveyed(const storage::record_counts& records, const flows_by_id& unfinished,
                           int64_t now_ms) {
  auto counts = empty_counts();
  for (const auto& [key, count] : records) {
    const auto x = storage::record_class::of_key(key);
    if (x.begins_flow)
      counts[flow_name(name_of_message(x.message))].by_state[completed_index] += count;
    if (x.is_set_aside)
      continue;
    if (const auto part = extension<message_rules>().flow_begun_by(x.message, x.is_from_entity))
      counts[*part].by_state[completed_index] += count;
  }
  for (const auto& [id, x] : unfinished) {
    for (const auto& name : counted_names(x))
      if (auto& completed = counts[name].by_state[completed_index]; completed > 0)
        --completed;
    count_flow(x, now_ms, counts);
  }
  return counts;
}

/// The flows of records. Those that have been deleted since the survey are left out.
result<std::set<flow_cursor>> flows_of_records(const storage::store& from,
                                               const std::set<storage::dated_record>& records) {
  std::set<flow_cursor> out;
  for (const auto& x : records) {
    auto stored = from.read_record(x.address, x.position);
    if (!stored)
      return tl::unexpected{std::move(stored.error())};
    if (const auto& bytes = *stored)
      out.insert({x.began_ms, std::string{storage::facts_of(*bytes).flow}});
  }
  return out;
}

/// The steps that are open, by flow.
using open_flows = std::map<std::string, std::vector<open_step>>;

/// The flows that are open or have lost a step.
result<flows_by_id> read_unfinished(const storage::store& from, open_flows open,
                                    const storage::flow_survey& survey) {
  const auto set_aside = flows_of_records(from, survey.set_aside());
  if (!set_aside)
    return tl::unexpected{set_aside.error()};
  for (const auto& x : *set_aside)
    open[x.id];
  flows_by_id out;
  for (auto& [id, steps] : open) {
    auto flow = read_flow_summary(from, id, std::move(steps));
    if (!flow)
      return tl::unexpected{std::move(flow.error())};
    if (!flow->open.empty() || !flow->lost.empty())
      out.emplace(id, std::move(*flow));
  }
  return out;
}

result<void> add_completed(const storage::store& from, const storage::flow_survey& survey,
                           const flows_by_id& unfinished, const flow_request& what,
                           flow_page& out) {
  const auto newest = flows_of_records(from, survey.newest());
  if (!newest)
    return tl::unexpected{newest.error()};
  auto last = what.after;
  for (const auto& x : *newest) {
    if (what.after && !(*what.after < x))
      continue;
    const auto is_full = out.flows.size() == what.limit;
    if (!is_full)
      last = x;
    if (const auto at = unfinished.find(x.id); at != unfinished.end() && !at->second.open.empty())
      continue;
    if (is_full) {
      out.next = last;
      return {};
    }
    auto flow = read_flow_summary(from, x.id, {});
    if (!flow)
      return tl::unexpected{std::move(flow.error())};
    // Its id has expired, as those of older flows have.
    if (flow->message.empty())
      return {};
    // Commands to different entities can have the same id. They are listed as one flow.
    if (flow->began_ms == x.began_ms && flow->open.empty())
      out.flows.push_back(std::move(*flow));
  }
  if (survey.has_older)
    out.next = last;
  return {};
}

/// The first open workflows, and the numbers of all.
struct workflow_sample {
  std::vector<std::string> addresses;
  /// By the name of the flow that their start message begins. Empty if the sample has them all.
  std::map<std::string, uint64_t> totals;
};

tl::expected<workflow_sample, refusal> sample_workflows(view_reader* views) {
  workflow_sample out;
  if (!views || !find_view(open_workflows.name))
    return out;
  const auto page = views->page(open_workflows, {.limit = max_flow_list_workflows});
  if (!page)
    return tl::unexpected{page.error()};
  for (const auto& row : page->rows)
    out.addresses.push_back(row.address());
  for (const auto& kind : actors::installed_kinds().all()) {
    if (!kind.workflow || page->next.empty())
      continue;
    const auto count = views->count(open_workflows, {.starts_with = kind.name + '/'});
    if (!count)
      return tl::unexpected{count.error()};
    out.totals[flow_name(name_of_message(kind.workflow->start))] += *count;
  }
  return out;
}

/// Assumes that each open workflow was started by a command of its own, as far as there are any.
void estimate_workflow_flows(const workflow_sample& sample, flow_page& out) {
  uint64_t all = 0;
  for (const auto& [name, total] : sample.totals) {
    all += total;
    const auto at = out.counts.find(name);
    if (at == out.counts.end())
      continue;
    auto& [completed, running, overdue] = at->second.by_state;
    const auto moved = std::min(completed, total - std::min(total, running + overdue));
    completed -= moved;
    running += moved;
  }
  if (all > 0)
    out.warning = fmt::format("Only the first {} of {} open workflows were traced to their flows, "
                              "so the counts are estimates and some running flows are not listed.",
                              sample.addresses.size(), all);
}

/// Nothing if reading all records is quicker.
result<std::optional<flow_page>> list_from_index(const storage::store& from,
                                                 const flow_request& what, int64_t now_ms,
                                                 view_reader* views) {
  const auto lists_completed = what.state == name_of(flow_state::completed);
  if (lists_completed && what.limit > max_indexed_flow_page)
    return std::nullopt;
  open_flows open;
  for (auto& steps : std::array{read_open_steps(from), read_pending_effects(from)}) {
    if (!steps)
      return tl::unexpected{std::move(steps.error())};
    for (auto& x : *steps)
      open[x.correlation].push_back(std::move(x));
  }
  if (open.size() > max_indexed_open_flows)
    return std::nullopt;
  const auto sample = sample_workflows(views);
  for (const auto& address : sample.value_or(workflow_sample{}).addresses) {
    const auto found = read_open_workflow(from, address);
    if (!found)
      return tl::unexpected{found.error()};
    if (const auto& step = *found)
      open[step->correlation];
  }
  storage::flow_query query{.set_aside = max_indexed_open_flows};
  if (lists_completed)
    query.newest = what.limit + open.size() + 1;
  if (lists_completed && what.after)
    query.until_ms = what.after->began_ms;
  const auto survey = storage::survey_flows(from, query);
  if (!survey)
    return tl::unexpected{survey.error()};
  if (survey->has_more_set_aside)
    return std::nullopt;
  auto unfinished = read_unfinished(from, std::move(open), *survey);
  if (!unfinished)
    return tl::unexpected{std::move(unfinished.error())};
  flow_page out{count_surveyed(survey->counts, *unfinished, now_ms), {}, {}};
  if (sample)
    estimate_workflow_flows(*sample, out);
  else
    out.warning = "Flows that wait only for a workflow are counted as completed, because the open "
                  "workflows could not be listed. "
                  + sample.error().text.text();
  if (!lists_completed)
    choose_page(std::move(*unfinished), what, now_ms, out);
  else if (auto done = add_completed(from, *survey, *unfinished, what, out); !done)
    return tl::unexpected{std::move(done.error())};
  return out;
}

} // namespace

std::string flow_cursor::text() const {
  return std::to_string(began_ms).append(":").append(id);
}

std::optional<flow_cursor> flow_cursor::parse(std::string_view text) {
  const auto colon = text.find(':');
  if (colon == std::string_view::npos)
    return std::nullopt;
  flow_cursor out{0, std::string{text.substr(colon + 1)}};
  const std::string time{text.substr(0, colon)};
  const auto* time_end = time.data() + time.size();
  const auto [end, failed] = std::from_chars(time.data(), time_end, out.began_ms);
  return failed == std::errc{} && end == time_end ? std::optional{out} : std::nullopt;
}

result<flow_page> list_flows(const storage::store& from, const flow_request& what, int64_t now_ms,
                             view_reader* views) {
  auto indexed = list_from_index(from, what, now_ms, views);
  // A node of release 0.2.0 has no index, and an oversized flow cannot be looked up in it.
  if (!indexed && indexed.error().code != storage::error_code::incompatible
      && indexed.error().code != storage::error_code::too_large)
    return tl::unexpected{std::move(indexed.error())};
  if (auto page = std::move(indexed).value_or(std::nullopt))
    return std::move(*page);
  return list_flows_by_scan(from, what, now_ms);
}

result<flow_page> list_flows_by_scan(const storage::store& from, const flow_request& what,
                                     int64_t now_ms) {
  return read_flows(from).map([&](flows_by_id flows) {
    flow_page out{empty_counts(), {}, {}};
    for (const auto& [id, x] : flows)
      count_flow(x, now_ms, out.counts);
    choose_page(std::move(flows), what, now_ms, out);
    return out;
  });
}

} // namespace touchline::nodes
