#include "nodes/shell/supervisor_text.hpp"

#include "nodes/records/flow_text.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <vector>

namespace touchline::shell {

namespace {

/// The summary's restarts: in all, and with the same cause, so that a flood does not hide the
/// others.
constexpr size_t summary_restarts = 5;
constexpr size_t summary_restarts_of_cause = 2;

struct node_failure_entry {
  uint32_t node;
  const cluster::Failure* failure;
};

std::vector<node_failure_entry> newest_failures(const cluster::SupervisorTree& tree) {
  std::vector<node_failure_entry> out;
  for (const auto& node : tree.node())
    for (auto x = node.failure().rbegin(); x != node.failure().rend(); ++x)
      out.push_back({node.node(), &*x});
  std::ranges::stable_sort(out, std::greater{}, [](const auto& x) { return x.failure->time_ms(); });
  return out;
}

/// Empty if the actor has not restarted yet.
std::string restart_source_text(const cluster::Failure& failure) {
  if (!failure.has_restarted())
    return {};
  const auto records = counted(failure.replayed_records(), "record");
  if (failure.snapshot_position() == 0)
    return "loaded from " + records + ", without a snapshot";
  return fmt::format("loaded from snapshot {} and {}", failure.snapshot_position(), records);
}

/// Two lines. `width` is 0 for no limit.
std::string failure_lines(const node_failure_entry& entry, size_t width) {
  const auto& x = *entry.failure;
  const auto time = nodes::time_text(x.time_ms());
  const auto source = restart_source_text(x);
  const auto line = [width](const std::string& text) {
    const auto plain = reports::single_line(text);
    return (width == 0 ? plain : reports::cut_text(plain, width)) + '\n';
  };
  return line(fmt::format("  {}  {} on node {}", time.substr(0, time.find('.')),
                          x.address().empty() ? fmt::format("partition {}", x.partition())
                                              : x.address(),
                          entry.node))
         + line("    " + x.text() + (source.empty() ? "" : "; " + source));
}

std::string restarts_text(const cluster::SupervisorTree& tree,
                          const std::vector<node_failure_entry>& shown, size_t width) {
  uint64_t total = 0;
  for (const auto& node : tree.node())
    total += node.failures();
  if (total == 0)
    return "Nothing has restarted since the nodes started.\n\n";
  auto out = counted(total, "restart") + " since the nodes started"
             + (shown.size() < total ? fmt::format(", including these {}", shown.size()) : "")
             + " (times in UTC):\n";
  for (const auto& x : shown)
    out += failure_lines(x, width);
  return out + '\n';
}

uint64_t actors_of(const cluster::PartitionSupervisor& x) {
  uint64_t out = 0;
  for (const auto& kind : x.kind())
    out += kind.active();
  return out;
}

std::string node_line(const cluster::NodeSupervisor& node) {
  uint64_t actors = 0;
  uint64_t running = 0;
  for (const auto& x : node.partition()) {
    actors += actors_of(x);
    running += x.running() ? 1U : 0U;
  }
  return fmt::format("node-{}: {}, {}, {}\n", node.node(), counted(running, "partition"),
                     counted(actors, "actor"), counted(node.failures(), "restart"));
}

std::string partition_lines(const cluster::PartitionSupervisor& x) {
  const auto restarts
    = [](uint64_t count) { return count == 0 ? "" : ", " + counted(count, "restart"); };
  auto out = fmt::format("  partition {}: {}{}\n", x.partition(),
                         x.running() ? counted(actors_of(x), "actor") : "not running here",
                         restarts(x.restarts()));
  for (const auto& kind : x.kind())
    if (kind.active() > 0 || kind.restarts() > 0)
      out += fmt::format("    {} {}{}\n", kind.active(), kind.kind(), restarts(kind.restarts()));
  return out;
}

} // namespace

std::string supervision_summary_text(const cluster::SupervisorTree& tree,
                                     const reports::text_style& style) {
  std::vector<node_failure_entry> shown;
  std::map<std::string, size_t> causes;
  for (const auto& x : newest_failures(tree))
    if (shown.size() < summary_restarts && ++causes[x.failure->text()] <= summary_restarts_of_cause)
      shown.push_back(x);
  auto out = restarts_text(tree, shown, style.width);
  for (const auto& node : tree.node())
    out += node_line(node);
  return out + "Use `supervisors NODE` or `supervisors --all` to expand the tree.\n";
}

std::string supervision_tree_text(const cluster::SupervisorTree& tree) {
  auto out = restarts_text(tree, newest_failures(tree), 0);
  for (const auto& node : tree.node()) {
    out += node_line(node);
    for (const auto& x : node.partition())
      out += partition_lines(x);
  }
  return out;
}

} // namespace touchline::shell
