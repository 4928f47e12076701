#include "actors/runtime/time/clock.hpp"
#include "nodes/access/gateway_views.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/access/open_access.hpp"
#include "nodes/command_line/commands.hpp"
#include "nodes/command_line/commands/printed_report.hpp"
#include "nodes/reports/flow_reports.hpp"
#include "text/program_name.hpp"

namespace touchline::nodes {

int print_flows(const common_options& options, const std::string& state, size_t limit,
                const std::string& after) {
  const auto what = reports::flow_request_of(state, limit, after);
  if (!what)
    return fail(reports::invalid_flow_cursor);
  auto store = open_records(options, limit > max_indexed_flow_page ? expected_reads::all_records
                                                                   : expected_reads::some);
  if (!store)
    return fail(store.error());
  // A cluster's gateways already know its open workflows.
  const auto connection = options.connect ? open_access(options).value_or(nullptr) : nullptr;
  const auto views = connection ? read_views_through(*connection) : nullptr;
  const auto now_ms = actors::system_clock().now_ms();
  return print_report(reports::flows_report({**store, program_name()}, *what, now_ms, views.get()),
                      options.format);
}

int print_flow(const common_options& options, const std::string& id) {
  auto store = open_records(options);
  if (!store)
    return fail(store.error());
  const auto now_ms = actors::system_clock().now_ms();
  return print_report(reports::flow_report({**store, program_name()}, id, now_ms), options.format);
}

} // namespace touchline::nodes
