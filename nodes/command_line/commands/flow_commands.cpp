#include "actors/runtime/time/clock.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/records/flow_json.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/records/stored_flows.hpp"
#include "text/program_name.hpp"

#include <iostream>

#include <nlohmann/json.hpp>

namespace touchline::nodes {

int print_flows(const common_options& options, const std::string& state, size_t limit,
                const std::string& after) {
  const flow_request what{state, limit, flow_cursor::parse(after)};
  if (!after.empty() && !what.after)
    return fail(invalid_flow_cursor);
  auto store = open_records(options, limit > max_indexed_flow_page ? expected_reads::all_records
                                                                   : expected_reads::some);
  if (!store)
    return fail(store.error());
  const auto now_ms = actors::system_clock().now_ms();
  const auto page = list_flows(**store, what, now_ms);
  if (!page)
    return fail(page.error().text + '.');
  if (options.format == output_format::json)
    std::cout << flows_json(*page, now_ms).dump(2) << '\n';
  else
    print_flow_list(std::cout, *page, now_ms);
  return std::cout.flush() ? 0 : fail("Cannot write to standard output.");
}

int print_flow(const common_options& options, const std::string& id) {
  auto store = open_records(options);
  if (!store)
    return fail(store.error());
  auto story = read_flow(**store, id);
  if (!story)
    return fail(story.error().text + '.');
  if (story->steps.empty())
    return fail(no_such_flow(id) + " List flows with `" + program_name() + " flows`.");
  auto now_ms = actors::system_clock().now_ms();
  if (options.format == output_format::json)
    std::cout << flow_json(*story, now_ms).dump(2) << '\n';
  else
    print_flow_story(std::cout, *story, now_ms);
  return std::cout.flush() ? 0 : fail("Cannot write to standard output.");
}

} // namespace touchline::nodes
