// nodes, partitions, transfer, drain, undrain, join, remove, compact.
#include "nodes/access/compaction.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "text/program_name.hpp"

#include <algorithm>

namespace touchline::shell {

namespace {

using nlohmann::json;
using result = tl::expected<report, std::string>;

/// Of one processor.
std::string percent(uint32_t permille) {
  return std::to_string((permille + 5) / 10) + " %";
}

std::string mebibytes(uint64_t bytes) {
  return std::to_string(bytes >> 20) + " MiB";
}

std::string duration(uint64_t ms) {
  auto s = ms / 1'000;
  if (s < 120)
    return std::to_string(s) + " s";
  if (s < 7'200)
    return std::to_string(s / 60) + " min";
  return std::to_string(s / 3'600) + " h";
}

std::string joined(const auto& numbers) {
  std::string out;
  for (auto x : numbers)
    out += (out.empty() ? "" : " ") + std::to_string(x);
  return out;
}

std::string roles_of(const cluster::NodeStatus& x) {
  std::string out;
  for (auto& role : x.role())
    out += (out.empty() ? "" : " ") + role;
  return out;
}

tl::expected<std::vector<cluster::NodeStatus>, std::string> statuses(session& with) {
  auto out = nodes::read_statuses(with.access());
  if (out.empty())
    return tl::unexpected{with.explain({UNAVAILABLE, "No node in the cluster is responding."})};
  return out;
}

/// The load of a node: records that it made since it began.
std::string records_of(const cluster::NodeStatus& x) {
  for (auto& counter : x.counter())
    if (counter.starts_with("records="))
      return counter.substr(counter.find('=') + 1);
  return "-";
}

/// What the map says of a node, for people.
std::string state_text(const cluster::NodeStatus& x) {
  return std::string{nodes::state_of(x)} + (x.node().hosts() ? "" : ", no partitions");
}

/// Before the last column. Each row starts with the id of its node.
void add_zone_column(text_table& table, const cluster::ClusterMap& map) {
  table.columns.insert(table.columns.end() - 1, text_column{"Zone"});
  for (auto& row : table.rows) {
    const auto zone = nodes::zone_of(map, static_cast<uint32_t>(std::stoul(row.front())));
    row.insert(row.end() - 1, zone.empty() ? "-" : zone);
  }
}

result show_nodes(session& with, const invocation&) {
  auto found = statuses(with);
  if (!found)
    return tl::unexpected{found.error()};
  const auto map = nodes::read_map(with.access()).value_or(cluster::ClusterMap{});
  text_table table{{{"Node", true},
                    {"Address", false, 12},
                    {"State"},
                    {"Roles", false, 6},
                    {"Version", false, 5, "ver"},
                    {"Leads", true},
                    {"Replicas", true, 0, "has"},
                    {"Records", true},
                    {"Load", true},
                    {"Memory", true},
                    {"Disk", true},
                    {"Uptime", true},
                    {"Peers", false, 5},
                    {"Health", false, 9}},
                   {}};
  for (auto& x : *found) {
    auto health = nodes::health_of(*found, x);
    table.rows.push_back({std::to_string(x.node().id()), nodes::address_of(x.node()), state_text(x),
                          roles_of(x), x.node().version(), std::to_string(nodes::led_by(x)),
                          std::to_string(x.replica_size()), records_of(x),
                          percent(x.load_permille()), mebibytes(x.memory_bytes()),
                          mebibytes(x.disk_bytes()), duration(x.uptime_ms()), joined(x.connected()),
                          health.empty() ? "good" : health});
  }
  for (auto id : nodes::known_nodes(map))
    if (std::ranges::none_of(*found, [&](auto& x) { return x.node().id() == id; })) {
      std::vector<std::string> row(table.columns.size(), "-");
      row.front() = std::to_string(id);
      row.back() = "no answer" + nodes::troubles_text(*found, id);
      table.rows.push_back(std::move(row));
    }
  if (nodes::names_zones(map))
    add_zone_column(table, map);
  return report{
    nodes::nodes_json(*found, map), std::move(table), {}, nodes::zone_notes(*found, map)};
}

result show_partitions(session& with, const invocation&) {
  auto found = statuses(with);
  if (!found)
    return tl::unexpected{found.error()};
  auto partitions = nodes::replicas_of(*found);
  auto data = nodes::partitions_json(partitions);
  text_table table{{{"Partition", true},
                    {"Leader", true},
                    {"Term", true},
                    {"Voters"},
                    {"Committed", true},
                    {"Lag", true},
                    {"Last snapshot", true},
                    {"Log", true},
                    {"Replicas", false, 16}},
                   {}};
  for (uint32_t i = 0; i < with.access().routes().partitions(); ++i) {
    const auto& replicas = partitions[i];
    auto summary = nodes::summary_of(replicas);
    const auto& newest = summary.newest;
    std::string each;
    for (auto& [node, x] : replicas)
      each += (each.empty() ? "" : ", ") + std::to_string(node) + ' ' + x.role()
              + (x.installing() ? " fetching" : "")
              + (x.failure().empty() ? "" : " (" + x.failure() + ')');
    for (auto node : summary.silent)
      each += (each.empty() ? "" : ", ") + std::to_string(node) + " no answer";
    table.rows.push_back({std::to_string(i),
                          summary.leader == 0 ? "none" : std::to_string(summary.leader),
                          std::to_string(newest.term()), joined(newest.voters()),
                          std::to_string(newest.commit_index()), std::to_string(summary.lag),
                          std::to_string(summary.last_snapshot),
                          std::to_string(newest.log_bytes() >> 10) + " KiB", each});
  }
  return report{std::move(data), std::move(table)};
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

result transfer(session& with, const invocation& how) {
  auto partitions = with.access().routes().partitions();
  if (how.number(0) >= partitions)
    return tl::unexpected{"The cluster has " + std::to_string(partitions)
                          + " partitions, numbered from 0."};
  auto partition = static_cast<uint32_t>(how.number(0));
  auto done = with.questions().transfer(partition, how.node(1));
  if (!done)
    return tl::unexpected{with.explain(done.error())};
  const auto moved = "Transferring leadership of partition " + std::to_string(partition)
                     + " to node " + std::to_string(how.node(1)) + ".";
  return sentence(done->value.note.empty() ? moved : done->value.note,
                  {{"partition", partition}, {"node", how.node(1)}});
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

std::string ask_drain(const invocation& how) {
  return "Move all leaders and replicas off node " + std::to_string(how.node(0)) + "?";
}

std::string ask_remove(const invocation& how) {
  return "Remove node " + std::to_string(how.node(0)) + " and its replicas from the cluster?";
}

std::string ask_transfer(const invocation& how) {
  return "Partition " + how.argument(0) + " will be briefly unavailable. Make node "
         + std::to_string(how.node(1)) + " its leader?";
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
     "leader is unavailable: use `nodes` to check that a majority of its voters is up.",
     "partitions",
     nullptr,
     show_partitions},
    {"transfer",
     {{"PARTITION", word_kind::partition}, node},
     {},
     "Transfer leadership of a partition to another node",
     "The node must hold an up-to-date replica of the partition.",
     "transfer 3 node-2",
     ask_transfer,
     transfer},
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
