#include "nodes/reports/cluster_reports.hpp"

#include "nodes/cluster/balance/load_moves.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/records/flow_text.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace touchline::reports {

namespace {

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

std::string joined(const auto& values) {
  return fmt::format("{}", fmt::join(values, " "));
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

text_table nodes_table(const std::vector<cluster::NodeStatus>& found,
                       const cluster::ClusterMap& map) {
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
  for (auto& x : found) {
    auto health = nodes::health_of(found, x);
    table.rows.push_back({std::to_string(x.node().id()), nodes::address_of(x.node()), state_text(x),
                          joined(x.role()), x.node().version(), std::to_string(nodes::led_by(x)),
                          std::to_string(x.replica_size()), records_of(x),
                          percent(x.load_permille()), mebibytes(x.memory_bytes()),
                          mebibytes(x.disk_bytes()), duration(x.uptime_ms()), joined(x.connected()),
                          health.empty() ? "good" : health});
  }
  for (auto id : nodes::known_nodes(map))
    if (std::ranges::none_of(found, [&](auto& x) { return x.node().id() == id; })) {
      std::vector<std::string> row(table.columns.size(), "-");
      row.front() = std::to_string(id);
      row.back() = "no answer" + nodes::troubles_text(found, id);
      table.rows.push_back(std::move(row));
    }
  if (nodes::names_zones(map))
    add_zone_column(table, map);
  return table;
}

/// Adds what the released CSV does not have. The nodes that have answered come first in `table`.
void add_node_details(text_table& table, const std::vector<cluster::NodeStatus>& found) {
  const auto state
    = std::ranges::find(table.columns, "State", &text_column::title) - table.columns.begin();
  for (size_t i = 0; i < table.rows.size(); ++i) {
    auto& text = table.rows[i][static_cast<size_t>(state)];
    const auto is_draining = i < found.size() && found[i].node().state() == cluster::DRAINING;
    if (nodes::is_catching_up(found, static_cast<uint32_t>(std::stoul(table.rows[i].front()))))
      text = is_draining ? "draining, catching up" : "catching up";
    else if (i >= found.size())
      text = "unreachable";
  }
  if (std::ranges::all_of(found, [](const auto& x) { return x.key_id().empty(); }))
    return;
  table.columns.insert(table.columns.end() - 1, text_column{"Encryption"});
  for (size_t i = 0; i < table.rows.size(); ++i) {
    const auto has_key = i < found.size() && !found[i].key_id().empty();
    table.rows[i].insert(table.rows[i].end() - 1, has_key ? "key " + found[i].key_id() : "-");
  }
}

/// Appends each partition's pin and its state. `table` has a row for each of `partitions`.
void add_pin_columns(text_table& table, const nodes::replicas_by_partition& partitions) {
  table.columns.push_back({"Pinned", true});
  table.columns.push_back({"Pin state"});
  for (uint32_t i = 0; i < table.rows.size(); ++i) {
    const auto newest = nodes::summary_of(partitions.at(i)).newest;
    const auto is_pinned = newest.pinned() != 0;
    table.rows[i].push_back(is_pinned ? std::to_string(newest.pinned()) : "");
    table.rows[i].emplace_back(is_pinned ? nodes::name_of(newest.pin_state()) : "");
  }
}

std::string pin_notes(const nodes::replicas_by_partition& partitions) {
  std::string out;
  for (const auto& [partition, replicas] : partitions) {
    const auto newest = nodes::summary_of(replicas).newest;
    if (newest.pinned() == 0)
      continue;
    out += fmt::format("Partition {} is pinned to node {}.", partition, newest.pinned());
    if (newest.pin_state() != cluster::PIN_HELD)
      out += " The pin is yielding, because "
             + nodes::pin_delay_text(newest.pinned(), newest.pin_state()) + '.';
    out += '\n';
  }
  return out;
}

std::string load_move_notes(const nodes::replicas_by_partition& partitions) {
  std::map<uint64_t, std::string> by_version;
  for (const auto& [partition, replicas] : partitions)
    if (const auto newest = nodes::summary_of(replicas).newest; newest.has_load_move()) {
      const auto& move = newest.load_move();
      by_version[move.map_version()]
        += fmt::format("At {} UTC, {}, because {}.\n", nodes::second_text(move.time_ms()),
                       cluster::move_text(partition, move), cluster::reason_text(move));
    }
  std::string out;
  for (const auto& [version, lines] : by_version)
    out += lines;
  return out;
}

} // namespace

std::string placement_notes(const nodes::replicas_by_partition& partitions) {
  return pin_notes(partitions) + load_move_notes(partitions);
}

report nodes_report(nodes::cluster_access& access, const std::vector<cluster::NodeStatus>& asked) {
  const auto found = nodes::with_cut_off_nodes(access, asked);
  const auto map = nodes::read_map(access).value_or(cluster::ClusterMap{});
  report out{nodes::nodes_json(found, map), nodes_table(found, map)};
  out.csv = to_csv(*out.table);
  add_node_details(*out.table, found);
  out.after = nodes::zone_notes(found, map);
  auto in_use = cluster::revisions_in_use(map);
  in_use.application = cluster::finished_revision(map);
  if (const auto features = cluster::features_awaiting_upgrade(in_use);
      features && map.version() > 0)
    out.after += fmt::format("The {} are not enabled yet. Once all nodes are upgraded, run \"{} "
                             "upgrade finish\".\n",
                             *features, program_name());
  return out;
}

report partitions_report(const nodes::cluster_access& access,
                         nodes::replicas_by_partition partitions) {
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
  for (uint32_t i = 0; i < access.routes().partitions(); ++i) {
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
  // The text has no room for two more columns, which are empty in most rows.
  auto wide = table;
  add_pin_columns(wide, partitions);
  return report{std::move(data), std::move(table), {}, placement_notes(partitions), to_csv(wide)};
}

} // namespace touchline::reports
