#include "nodes/access/membership_report.hpp"

#include "nodes/cluster/balance/load_moves.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/peers/link_map.hpp"
#include "nodes/configuration/host_port.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

namespace touchline::nodes {

using nlohmann::json;

namespace {

/// Of those that this program reaches itself, where no node asks the others.
std::vector<cluster::NodeStatus> connected_statuses(cluster_access& access) {
  cluster::Request question;
  question.set_status(true);
  std::vector<cluster::NodeStatus> out;
  for (auto& reply : access.ask_all(question))
    if (reply.has_status())
      out.push_back(std::move(*reply.mutable_status()));
  std::ranges::sort(out, {}, [](auto& x) { return x.node().id(); });
  return out;
}

/// A node that has just started may still be connecting.
bool lacks_link(const cluster::NodeStatus& from, uint32_t to) {
  return from.node().id() != to && std::cmp_greater(from.uptime_ms(), cluster::broken_link_ms)
         && std::ranges::count(from.connected(), to) == 0;
}

cluster::Trouble missing_link(uint32_t node, uint32_t other) {
  return cluster::make_trouble(cluster::broken_link_trouble, node,
                               "node " + std::to_string(std::min(node, other)) + " and node "
                                 + std::to_string(std::max(node, other))
                                 + " are both running, but are not connected");
}

struct pin_wording {
  std::string_view name;
  /// Follows "node 2".
  std::string_view delay;
};

pin_wording wording_of(cluster::PinState state) {
  constexpr std::array<pin_wording, cluster::PinState_ARRAYSIZE> all{
    {{"held", ""},
     {"moving", "is waiting to take over"},
     {"catching-up", "is catching up"},
     {"unreachable", "is unreachable"},
     {"leaving", "is stopping or has a slow disk"},
     {"broken-link", "has a broken link"},
     {"draining", "is draining"},
     {"front-only", "has only the front role"}}};
  // A later release may know more reasons.
  return cluster::PinState_IsValid(state) ? all.at(static_cast<size_t>(state))
                                          : pin_wording{"unknown", "cannot lead"};
}

json load_move_json(const cluster::ReplicaStatus& replica) {
  if (!replica.has_load_move())
    return {};
  const auto& x = replica.load_move();
  return {{"time_ms", x.time_ms()},
          {"moved", x.is_of_leader() ? "leader" : "replica"},
          {"from", x.from()},
          {"to", x.to()},
          {"replaced", x.replaced() == 0 ? json{} : json(x.replaced())},
          {"from_load", x.from_load()},
          {"to_load", x.to_load()},
          {"partition_load", x.partition_load()},
          {"reason", cluster::reason_text(x)}};
}

} // namespace

std::vector<cluster::NodeStatus> with_cut_off_nodes(cluster_access& access,
                                                    std::vector<cluster::NodeStatus> found) {
  const auto id_of = [](const cluster::NodeStatus& x) { return x.node().id(); };
  const auto is_found = [&](uint32_t id) { return std::ranges::count(found, id, id_of) > 0; };
  const auto running = access.connected();
  if (!std::ranges::all_of(running, is_found))
    for (auto& x : connected_statuses(access))
      if (!is_found(id_of(x)))
        found.push_back(std::move(x));
  std::ranges::sort(found, {}, id_of);
  for (auto& node : found)
    for (const auto id : running) {
      // A node that is cut off may be unable to check this program's token, and gives no status.
      const auto other = std::ranges::find(found, id, id_of);
      const auto is_reported = std::ranges::any_of(node.trouble(), [id](const auto& x) {
        return x.kind() == cluster::broken_link_trouble && x.subject() == std::to_string(id);
      });
      if (is_reported || !lacks_link(node, id)
          || (other != found.end() && !lacks_link(*other, id_of(node))))
        continue;
      *node.add_trouble() = missing_link(id_of(node), id);
      if (other == found.end())
        *node.add_trouble() = missing_link(id, id_of(node));
    }
  return found;
}

std::vector<cluster::NodeStatus> read_statuses(cluster_access& access) {
  cluster::Request question;
  question.mutable_admin()->set_statuses(true);
  auto reply = access.ask(question);
  if (!reply)
    return connected_statuses(access);
  auto& nodes = *reply->mutable_admin()->mutable_statuses()->mutable_node();
  return {std::make_move_iterator(nodes.begin()), std::make_move_iterator(nodes.end())};
}

tl::expected<cluster::ClusterMap, refusal> read_map(cluster_access& access) {
  cluster::Request question;
  question.set_map(true);
  return access.ask(question).map(
    [](cluster::Reply reply) { return std::move(*reply.mutable_map()); });
}

std::vector<uint32_t> read_known_nodes(cluster_access& access) {
  return known_nodes(read_map(access).value_or(cluster::ClusterMap{}));
}

std::vector<uint32_t> known_nodes(const cluster::ClusterMap& map) {
  std::vector<uint32_t> out;
  for (const auto& node : map.node())
    out.push_back(node.id());
  std::ranges::sort(out);
  return out;
}

bool names_zones(const cluster::ClusterMap& map) {
  return std::ranges::any_of(map.node(), [](const auto& x) { return !x.zone().empty(); });
}

std::string zone_of(const cluster::ClusterMap& map, uint32_t node) {
  const auto* known = cluster::find_node(map, node);
  return known ? known->zone() : std::string{};
}

std::vector<cluster::zone_risk> zone_risks_of(const std::vector<cluster::NodeStatus>& nodes,
                                              const cluster::ClusterMap& map) {
  const auto partitions = replicas_of(nodes);
  std::map<uint32_t, std::vector<uint32_t>> voters;
  for (const auto& [partition, replicas] : partitions) {
    const auto newest = summary_of(replicas).newest;
    voters[partition].assign(newest.voters().begin(), newest.voters().end());
  }
  return cluster::find_zone_risks(map, voters, [&](uint32_t partition, uint32_t node) {
    const auto& replicas = partitions.at(partition);
    if (const auto own = replicas.find(node); own != replicas.end())
      return own->second.failure().empty();
    // A healthy node is about to receive this replica.
    return std::ranges::any_of(
      nodes, [node](const auto& x) { return x.node().id() == node && x.unhealthy().empty(); });
  });
}

std::string zone_notes(const std::vector<cluster::NodeStatus>& nodes,
                       const cluster::ClusterMap& map) {
  auto out = map.leader_zone().empty() ? "" : "Leaders prefer zone " + map.leader_zone() + ".\n";
  for (const auto& risk : zone_risks_of(nodes, map))
    out.append("Warning: ").append(risk.text).append(".\n");
  return out;
}

std::string address_of(const cluster::Node& node) {
  // A single server has no address for other nodes.
  if (node.host().empty())
    return "local";
  return to_string(host_port{node.host(), static_cast<uint16_t>(node.port())});
}

replicas_by_partition replicas_of(const std::vector<cluster::NodeStatus>& nodes) {
  replicas_by_partition out;
  for (auto& node : nodes)
    for (auto& replica : node.replica())
      out[replica.partition()][node.node().id()] = replica;
  return out;
}

std::string_view state_of(const cluster::NodeStatus& node) {
  return node.node().state() == cluster::DRAINING ? "draining" : "active";
}

size_t led_by(const cluster::NodeStatus& node) {
  return static_cast<size_t>(
    std::ranges::count_if(node.replica(), [](auto& x) { return x.role() == "leader"; }));
}

json to_json(const cluster::ReplicaStatus& x) {
  json out{{"partition", x.partition()},
           {"role", x.role()},
           {"term", x.term()},
           {"leader", x.leader()},
           {"first_index", x.first_index()},
           {"last_index", x.last_index()},
           {"commit_index", x.commit_index()},
           {"applied_index", x.applied_index()},
           {"log_bytes", x.log_bytes()},
           {"installing", x.installing()},
           {"voters", std::vector<uint32_t>(x.voters().begin(), x.voters().end())},
           {"standbys", std::vector<uint32_t>(x.standbys().begin(), x.standbys().end())}};
  if (!x.failure().empty())
    out["failure"] = x.failure();
  return out;
}

json to_json(const cluster::NodeStatus& x) {
  json out{{"node", x.node().id()},
           {"address", address_of(x.node())},
           {"state", state_of(x)},
           {"roles", std::vector<std::string>(x.role().begin(), x.role().end())},
           {"version", x.node().version()},
           {"uptime_ms", x.uptime_ms()},
           {"load_permille", x.load_permille()},
           {"memory_bytes", x.memory_bytes()},
           {"disk_bytes", x.disk_bytes()},
           {"connected", std::vector<uint32_t>(x.connected().begin(), x.connected().end())},
           {"relayed", std::vector<uint32_t>(x.relayed().begin(), x.relayed().end())},
           {"replicas", json::array()}};
  if (!x.key_id().empty())
    out["key_id"] = x.key_id();
  if (!x.unhealthy().empty())
    out["unhealthy"] = x.unhealthy();
  for (auto& counter : x.counter()) {
    auto equals = counter.find('=');
    out["counters"][counter.substr(0, equals)] = std::stoll(counter.substr(equals + 1));
  }
  for (auto& replica : x.replica())
    out["replicas"].push_back(to_json(replica));
  return out;
}

std::vector<cluster::Trouble> troubles_of(const std::vector<cluster::NodeStatus>& nodes,
                                          uint32_t id) {
  std::vector<cluster::Trouble> out;
  for (auto& node : nodes)
    for (auto& x : node.trouble())
      if (x.node() == id && std::ranges::find(out, x.text(), &cluster::Trouble::text) == out.end())
        out.push_back(x);
  return out;
}

bool is_catching_up(const std::vector<cluster::NodeStatus>& nodes, uint32_t id) {
  const auto is_unhealthy
    = [id](const auto& x) { return x.node().id() == id && !x.unhealthy().empty(); };
  // Troubles are found twice a second, so one may outlast the connection.
  const auto sees_it_lag = [id](const auto& x) {
    return std::ranges::count(x.connected(), id) > 0
           && std::ranges::any_of(x.trouble(), [id](const auto& y) {
                return y.node() == id && y.kind() == cluster::behind_trouble;
              });
  };
  return std::ranges::none_of(nodes, is_unhealthy) && std::ranges::any_of(nodes, sees_it_lag);
}

std::string troubles_text(const std::vector<cluster::NodeStatus>& nodes, uint32_t id) {
  std::string out;
  for (auto& x : troubles_of(nodes, id))
    out.append("; ").append(x.kind()).append(": ").append(x.text());
  return out;
}

std::string health_of(const std::vector<cluster::NodeStatus>& nodes,
                      const cluster::NodeStatus& node) {
  auto troubles = troubles_text(nodes, node.node().id());
  return node.unhealthy().empty() ? troubles.erase(0, 2)
                                  : "unhealthy: " + node.unhealthy() + troubles;
}

json nodes_json(const std::vector<cluster::NodeStatus>& nodes, const cluster::ClusterMap& map) {
  const auto known = known_nodes(map);
  const auto troubles = [&nodes](uint32_t id) {
    auto all = json::array();
    for (auto& x : troubles_of(nodes, id))
      all.push_back({{"kind", x.kind()}, {"text", x.text()}});
    return all;
  };
  json out{{"nodes", json::array()}, {"known", known}};
  for (auto& x : nodes)
    out["nodes"].emplace_back(to_json(x))["troubles"] = troubles(x.node().id());
  for (auto id : known)
    if (std::ranges::none_of(nodes, [id](auto& x) { return x.node().id() == id; }))
      out["not_reached"].push_back({{"node", id}, {"troubles", troubles(id)}});
  for (const auto* list : {"nodes", "not_reached"})
    if (out.contains(list))
      for (auto& x : out[list])
        if (is_catching_up(nodes, x["node"].get<uint32_t>()))
          x["catching_up"] = true;
  if (!names_zones(map))
    return out;
  for (const auto* list : {"nodes", "not_reached"})
    if (out.contains(list))
      for (auto& x : out[list])
        if (auto zone = zone_of(map, x["node"].get<uint32_t>()); !zone.empty())
          x["zone"] = std::move(zone);
  if (!map.leader_zone().empty())
    out["leader_zone"] = map.leader_zone();
  auto& warnings = out["zone_warnings"] = json::array();
  for (const auto& x : zone_risks_of(nodes, map))
    warnings.push_back({{"zone", x.zone}, {"partitions", x.partitions}, {"text", x.text}});
  return out;
}

partition_summary summary_of(const replicas_of_partition& replicas) {
  partition_summary out;
  auto& newest = out.newest;
  for (auto& [node, x] : replicas) {
    // One that has not heard of its successor leads an older term.
    auto leads = x.role() == "leader";
    if (leads && (newest.role() != "leader" || x.term() > newest.term())) {
      out.leader = node;
      newest = x;
    } else if (newest.role() != "leader" && x.term() >= newest.term()) {
      newest = x;
    }
  }
  out.last_snapshot = newest.first_index() == 0 ? 0 : newest.first_index() - 1;
  for (auto& [node, x] : replicas)
    if (out.leader != 0 && x.applied_index() < newest.commit_index())
      out.lag = std::max(out.lag, newest.commit_index() - x.applied_index());
  for (auto* members : {&newest.voters(), &newest.standbys()})
    for (auto node : *members)
      if (!replicas.contains(node))
        out.silent.push_back(node);
  return out;
}

std::string_view name_of(cluster::PinState state) {
  return wording_of(state).name;
}

std::string pin_delay_text(uint32_t node, cluster::PinState state) {
  return state == cluster::PIN_HELD
           ? std::string{}
           : ("node " + std::to_string(node) + ' ').append(wording_of(state).delay);
}

json pin_json(uint32_t node, cluster::PinState state) {
  if (node == 0)
    return {};
  const auto yields = state != cluster::PIN_HELD;
  return {{"node", node},
          {"state", name_of(state)},
          {"yielding", yields},
          {"reason", yields ? json(pin_delay_text(node, state)) : json{}}};
}

json partitions_json(const replicas_by_partition& partitions) {
  auto out = json::array();
  for (auto& [partition, replicas] : partitions) {
    auto summary = summary_of(replicas);
    json entry{
      {"partition", partition},   {"leader", summary.leader == 0 ? json{} : json(summary.leader)},
      {"lag", summary.lag},       {"last_snapshot", summary.last_snapshot},
      {"silent", summary.silent}, {"replicas", json::object()}};
    entry["pin"] = pin_json(summary.newest.pinned(), summary.newest.pin_state());
    entry["load_move"] = load_move_json(summary.newest);
    for (auto& [node, x] : replicas)
      entry["replicas"][std::to_string(node)] = to_json(x);
    out.push_back(std::move(entry));
  }
  return out;
}

std::string_view name_of(cluster::ChangeNode::Wish wish) {
  switch (wish) {
    case cluster::ChangeNode::DRAIN:
      return "drain";
    case cluster::ChangeNode::UNDRAIN:
      return "undrain";
    default:
      return "remove";
  }
}

cluster::Request change_question(cluster::ChangeNode::Wish wish, uint32_t node) {
  cluster::Request question;
  question.mutable_change()->set_node(node);
  question.mutable_change()->set_wish(wish);
  return question;
}

cluster::Request transfer_question(uint32_t partition, uint32_t node) {
  cluster::Request question;
  question.mutable_partition()->set_partition(partition);
  question.mutable_partition()->mutable_transfer()->set_partition(partition);
  question.mutable_partition()->mutable_transfer()->set_to(node);
  return question;
}

tl::expected<uint32_t, refusal> cluster_access::revision() {
  return read_map(*this).map(cluster::finished_revision);
}

} // namespace touchline::nodes
