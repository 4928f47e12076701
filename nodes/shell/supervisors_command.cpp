// supervisors.
#include "nodes/access/operator_report.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/missing_answers.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/supervisor_text.hpp"

#include <algorithm>

namespace touchline::shell {

namespace {

tl::expected<report, std::string> show_supervisors(session& with, const invocation& how) {
  auto found = with.questions().supervisors();
  if (!found)
    return tl::unexpected{with.explain(found.error())};
  const auto is_one_node = !how.arguments.empty();
  if (is_one_node) {
    const auto node = how.node(0);
    auto& all = *found->value.mutable_node();
    all.erase(std::remove_if(all.begin(), all.end(), [node](auto& x) { return x.node() != node; }),
              all.end());
    std::erase_if(found->unreached, [node](uint32_t x) { return x != node; });
    if (all.empty() && found->unreached.empty())
      return tl::unexpected{"There is no node " + std::to_string(node)
                            + ". `nodes` lists the nodes."};
  }
  report out{nodes::supervisors_json(*found)};
  out.before = is_one_node || how.has("--all")
                 ? supervision_tree_text(found->value)
                 : supervision_summary_text(found->value, with.options().style);
  out.after = missing_nodes_text(found->unreached);
  return out;
}

} // namespace

command supervisors_command() {
  return {
    "supervisors",
    {{"NODE", word_kind::node, false}},
    {{"--all", "", word_kind::text, "expand every node"}},
    "Show recent restarts and their causes, and the supervision tree",
    "Each node supervises the partitions that it leads, and each partition its actors. With\n"
    "NODE or --all, the tree is expanded, and every restart that the node remembers is listed.",
    "supervisors 2",
    nullptr,
    show_supervisors};
}

} // namespace touchline::shell
