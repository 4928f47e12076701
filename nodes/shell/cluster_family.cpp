// nodes, partitions, drain, undrain, join, remove, compact.
#include "nodes/access/compaction.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/reports/cluster_reports.hpp"
#include "nodes/reports/time_report.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/pin_family.hpp"
#include "nodes/shell/session.hpp"
#include "text/program_name.hpp"

#include <algorithm>

namespace touchline::shell {

namespace {

using nlohmann::json;
using result = tl::expected<report, std::string>;

tl::expected<std::vector<cluster::NodeStatus>, std::string> statuses(session& with) {
  auto out = nodes::read_statuses(with.access());
  if (out.empty())
    return tl::unexpected{with.explain({UNAVAILABLE, "No node in the cluster is responding."})};
  return out;
}

result show_nodes(session& with, const invocation&) {
  return statuses(with).map(
    [&with](const auto& found) { return reports::nodes_report(with.access(), found); });
}

result show_partitions(session& with, const invocation&) {
  return statuses(with).map([&with](const auto& found) {
    return reports::partitions_report(with.access(), nodes::replicas_of(found));
  });
}

result change(session& with, const invocation& how, cluster::ChangeNode::Wish wish,
              const std::string& told) {
  auto done = with.questions().change_node(how.node(0), wish);
  if (!done)
    return tl::unexpected{with.explain(done.error())};
  auto node = std::to_string(how.node(0));
  return sentence("Node " + node + ' ' + told, {{"node", how.node(0)}});
}

result drain(session& with, const invocation& how) {
  return change(with, how, cluster::ChangeNode::DRAIN,
                "is draining: its leaders move to other nodes first, then its replicas. `nodes` "
                "shows the progress.");
}

result undrain(session& with, const invocation& how) {
  return change(with, how, cluster::ChangeNode::UNDRAIN, "is back in service.");
}

result remove_node(session& with, const invocation& how) {
  return change(with, how, cluster::ChangeNode::REMOVE,
                "has been removed. Its replicas are being reassigned to other nodes.");
}

/// A node joins by itself: the shell can only say how.
result join(session& with, const invocation&) {
  auto map = nodes::read_map(with.access());
  if (!map)
    return tl::unexpected{with.explain(map.error())};
  uint32_t free = 1;
  std::string where;
  for (auto& node : map->node()) {
    free = std::max(free, node.id() + 1);
    where = nodes::address_of(node);
  }
  auto line
    = program_name() + " node --config FILE --id " + std::to_string(free) + " --join " + where;
  return sentence(
    "To add a node, start it on its own host with an unused ID:\n\n  " + line
      + "\n\nFILE is the cluster's configuration, with the new node added to `cluster.nodes`. The "
        "data directory must be empty. `nodes` lists the node once it has joined.",
    {{"command", line}, {"free_id", free}});
}

result compact_files(session& with, const invocation&) {
  const auto done = nodes::compact_nodes(with.access(), with.questions().credential());
  if (!done)
    return tl::unexpected{with.explain(done.error())};
  if (const auto errors = done->errors(); !errors.empty())
    return tl::unexpected{done->text() + errors};
  return report{done->json(), {}, done->text()};
}

result confirm_time(session& with, const invocation&) {
  return reports::confirm_time(with.questions()).map_error([&with](const refusal& why) {
    return with.explain(why);
  });
}

std::string ask_confirm_time(const invocation&) {
  return "Trust the cluster's clock, and carry out the deletions that are due by it?";
}

std::string ask_drain(const invocation& how) {
  return "Move all leaders and replicas off node " + std::to_string(how.node(0)) + "?";
}

std::string ask_remove(const invocation& how) {
  return "Remove node " + std::to_string(how.node(0)) + " and its replicas from the cluster?";
}

} // namespace

std::vector<command> cluster_family() {
  const parameter node{"NODE", word_kind::node};
  return {
    {"nodes",
     {},
     {},
     "List the nodes with their state, load, memory and disk use",
     "Leads is the number of partitions that the node leads, and Records the number of records\n"
     "it has written since it started. Unreachable nodes are listed too. A partition stays\n"
     "available as long as a majority of its replicas is up. If nodes name zones, a warning\n"
     "appears when the loss of one zone would stop a partition.",
     "nodes",
     nullptr,
     show_nodes},
    {"partitions",
     {},
     {},
     "List the partitions with their leaders, replicas and lag",
     "Lag is the number of log entries that the slowest reachable replica has yet to apply.\n"
     "Last snapshot is the index up to which the log has been compacted. A partition without a\n"
     "leader is unavailable: use `nodes` to check that a majority of its voters is up.\n"
     "Pinned partitions are listed below the table, with the reason if a pin is yielding.\n"
     "So are the leaders and replicas that have moved by load, with the loads that caused it.",
     "partitions",
     nullptr,
     show_partitions},
    {"confirm-time",
     {},
     {},
     "Confirm that the cluster's clock is right",
     "After an outage or a jump of the clock, deletion and expiry wait for up to a day. This ends\n"
     "the wait. Check the servers' date first, because deletions cannot be undone.",
     "confirm-time",
     ask_confirm_time,
     confirm_time},
    transfer_command(),
    pin_command(),
    unpin_command(),
    {"drain",
     {node},
     {},
     "Move all leaders and replicas off a node",
     "Use this before maintenance or before `remove`. `undrain` reverses it.",
     "drain 2",
     ask_drain,
     drain},
    {"undrain",
     {node},
     {},
     "Put a drained node back into service",
     "",
     "undrain 2",
     nullptr,
     undrain},
    {"join", {}, {}, "Show how to add a node", "", "join", nullptr, join},
    {"remove",
     {node},
     {},
     "Remove a node from the cluster and reassign its replicas",
     "Use this for a node that has been drained or is permanently lost.",
     "remove 2",
     ask_remove,
     remove_node},
    {"compact",
     {},
     {},
     "Archive records and return free space to the disk",
     "Archives all records, cuts the logs and rewrites the data file of every node, while\n"
     "commands continue. Each node needs free disk space for a copy of its data.",
     "compact",
     nullptr,
     compact_files},
  };
}

} // namespace touchline::shell
