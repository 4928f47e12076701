#include "nodes/cluster/membership/cluster_map.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/cluster/balance/load_moves.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/cluster/membership/pinned_nodes.hpp"
#include "nodes/cluster/membership/zone_placement.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

namespace touchline::cluster {

namespace {

Node* find_node(ClusterMap& map, uint32_t id) {
  for (auto& node : *map.mutable_node())
    if (node.id() == id)
      return &node;
  return nullptr;
}

bool is_candidate(const ClusterMap& map, uint32_t id, NodeState state) {
  const auto* node = find_node(map, id);
  return node && node->hosts() && node->state() == state;
}

using load = std::map<uint32_t, int>;

/// Of `among` the one with the least load, the lowest id first.
uint32_t least_loaded(const std::vector<uint32_t>& among, const load& loads) {
  return *std::ranges::min_element(among, {}, [&](uint32_t id) {
    auto at = loads.find(id);
    return std::pair{at == loads.end() ? 0 : at->second, id};
  });
}

/// The nodes that a partition should have, from those that it has.
std::vector<uint32_t> choose(const ClusterMap& map, const Placement& now, size_t wanted,
                             const std::vector<uint32_t>& active,
                             const std::vector<uint32_t>& draining, load& replicas) {
  std::vector<uint32_t> chosen;
  const auto pinned = pinned_leader(map, now);
  if (pinned != 0)
    chosen.push_back(pinned);
  for (auto id : now.node())
    if (id != pinned && is_candidate(map, id, ACTIVE) && chosen.size() < wanted)
      chosen.push_back(id);
  for (const auto* pool : {&active, &draining})
    while (chosen.size() < wanted) {
      std::vector<uint32_t> left;
      for (auto id : *pool)
        if (std::ranges::find(chosen, id) == chosen.end())
          left.push_back(id);
      if (left.empty())
        break;
      // A draining node that has a replica keeps it before another one gets it.
      auto kept = std::ranges::find_if(left, [&](uint32_t id) {
        return pool == &draining && std::ranges::find(now.node(), id) != now.node().end();
      });
      chosen.push_back(kept != left.end() ? *kept : least_loaded(left, replicas));
    }
  for (auto id : chosen)
    ++replicas[id];
  return chosen;
}

/// Moves replicas from nodes that have two more than another one, unless they are pinned there.
void even_out(const ClusterMap& map, std::vector<std::vector<uint32_t>>& chosen,
              const std::vector<uint32_t>& active, load& replicas) {
  if (active.empty())
    return;
  auto by_load = [&](uint32_t id) { return std::pair{replicas[id], id}; };
  // Each move shrinks the difference, so this ends; the bound is for the reader.
  for (size_t moves = 0; moves < chosen.size() * active.size(); ++moves) {
    auto least = *std::ranges::min_element(active, {}, by_load);
    auto most = *std::ranges::max_element(active, {}, by_load);
    if (replicas[most] - replicas[least] < 2)
      return;
    auto from = std::ranges::find_if(chosen, [&](auto& nodes) {
      return pinned_node(map, static_cast<uint32_t>(&nodes - chosen.data())) != most
             && std::ranges::find(nodes, most) != nodes.end()
             && std::ranges::find(nodes, least) == nodes.end();
    });
    if (from == chosen.end())
      return;
    *std::ranges::find(*from, most) = least;
    --replicas[most];
    ++replicas[least];
  }
}

/// Of a partition, those who may lead, its leader first.
using candidates = std::vector<std::vector<uint32_t>>;

/// A way along which leaderships can be handed on from `from` to a node that leads two less: for
/// each node reached, the partition that it gets. Breadth first; empty when there is none.
std::vector<std::pair<size_t, uint32_t>> way_to_less(const candidates& able, load& leaders,
                                                     uint32_t from) {
  struct step {
    uint32_t node = 0;
    size_t partition = 0;
    size_t before = 0;
  };
  std::vector<step> reached{{from, 0, 0}};
  for (size_t i = 0; i < reached.size(); ++i) {
    if (leaders[reached[i].node] + 2 <= leaders[from]) {
      std::vector<std::pair<size_t, uint32_t>> way;
      for (auto at = i; at != 0; at = reached[at].before)
        way.emplace_back(reached[at].partition, reached[at].node);
      return way;
    }
    for (size_t p = 0; p < able.size(); ++p)
      if (!able[p].empty() && able[p].front() == reached[i].node)
        for (auto other : able[p])
          if (std::ranges::find(reached, other, &step::node) == reached.end())
            reached.push_back({other, p, i});
  }
  return {};
}

/// Puts a leader first in each partition, so that no two nodes differ by more than they must.
void choose_leaders(const ClusterMap& map, std::vector<std::vector<uint32_t>>& chosen) {
  load leaders;
  candidates able;
  const auto layout = zones_in_use(map);
  const auto is_preferred = [&layout](uint32_t id) { return layout.is_in_leader_zone(id); };
  for (auto& nodes : chosen) {
    std::ranges::sort(nodes);
    auto& may = able.emplace_back();
    std::ranges::copy_if(nodes, std::back_inserter(may),
                         [&](uint32_t id) { return is_candidate(map, id, ACTIVE); });
    if (may.empty())
      continue;
    if (std::ranges::any_of(may, is_preferred))
      std::erase_if(may, std::not_fn(is_preferred));
    auto first = least_loaded(may, leaders);
    ++leaders[first];
    std::iter_swap(may.begin(), std::ranges::find(may, first));
  }
  // Each round makes the leaderships more even, so this ends; the bound is for the reader.
  for (size_t rounds = 0; rounds < chosen.size(); ++rounds) {
    auto found = std::ranges::find_if(leaders, [&](auto& entry) {
      auto way = way_to_less(able, leaders, entry.first);
      for (auto [partition, node] : way) {
        auto& may = able[partition];
        --leaders[may.front()];
        ++leaders[node];
        std::iter_swap(may.begin(), std::ranges::find(may, node));
      }
      return !way.empty();
    });
    if (found == leaders.end())
      break;
  }
  for (size_t i = 0; i < chosen.size(); ++i)
    if (!able[i].empty())
      std::ranges::rotate(chosen[i], std::ranges::find(chosen[i], able[i].front()));
}

std::vector<uint32_t> hosts_in(const ClusterMap& map, NodeState state) {
  std::vector<uint32_t> out;
  for (auto& node : map.node())
    if (node.hosts() && node.state() == state)
      out.push_back(node.id());
  std::ranges::sort(out);
  return out;
}

/// All that `place` needs to know about the nodes.
using host_list = std::vector<std::tuple<uint32_t, NodeState, std::string, std::string>>;

host_list hosts_of(const ClusterMap& map) {
  host_list out;
  for (const auto& node : map.node())
    if (node.hosts())
      out.emplace_back(node.id(), node.state(), node.zone(), node.leader_zone());
  return out;
}

void cancel_pins_to_removed_nodes(ClusterMap& map) {
  for (auto& placement : *map.mutable_placement())
    if (!find_node(map, placement.pinned()))
      placement.clear_pinned();
}

/// Moves by load last until the nodes that hold partitions change. So they survive a rolling
/// upgrade, and gateways that come and go.
void finish_change(ClusterMap& map, const host_list& hosts_before) {
  map.set_version(map.version() + 1);
  if (has_load_moves(map) && hosts_of(map) == hosts_before)
    cancel_pins_to_removed_nodes(map);
  else
    place(map);
}

void remember_removed(ClusterMap& map, const Node& node) {
  constexpr int most = 256;
  auto& removed = *map.mutable_removed();
  if (removed.size() >= most)
    removed.erase(removed.begin());
  removed.Add(consensus::server_id_of(node.id(), node.incarnation()));
}

/// Why `removed` must stay in the cluster, given the map without it; nothing if it can go.
std::optional<refusal> check_majorities(const ClusterMap& map, uint32_t removed,
                                        const std::function<bool(const Node&)>& is_there) {
  for (int i = 0; i < map.placement_size(); ++i) {
    const auto& nodes = map.placement(i).node();
    std::vector<uint32_t> away;
    std::ranges::copy_if(nodes, std::back_inserter(away),
                         [&](uint32_t id) { return !is_there(*find_node(map, id)); });
    if (away.empty() || 2 * away.size() < static_cast<size_t>(nodes.size()))
      continue;
    std::ranges::sort(away);
    return refusal{
      CONFLICT, fmt::format("Removing node {0} would leave partition {1} without a reachable "
                            "majority, because {2} cannot be reached. Start or remove {2} first.",
                            removed, i, enumerate("node", away))};
  }
  return std::nullopt;
}

} // namespace

const Node* find_node(const ClusterMap& map, uint32_t id) {
  for (auto& node : map.node())
    if (node.id() == id)
      return &node;
  return nullptr;
}

bool is_removed(const ClusterMap& map, const Node& node) {
  return std::ranges::find(map.removed(), consensus::server_id_of(node.id(), node.incarnation()))
         != map.removed().end();
}

ClusterMap newborn_map(std::string cluster, uint32_t replicas, uint32_t partitions, Node first,
                       std::string identity_key) {
  ClusterMap map;
  // No two data directories have the same incarnation, and each founds one cluster at most.
  map.set_birth(uint64_t{first.id()} << 32 | first.incarnation());
  map.set_version(1);
  map.set_cluster(std::move(cluster));
  map.set_replicas(replicas);
  map.set_identity_key(std::move(identity_key));
  use_revisions_of(map, first);
  *map.add_node() = std::move(first);
  for (uint32_t i = 0; i < partitions; ++i)
    map.add_placement();
  place(map);
  return map;
}

tl::expected<ClusterMap, refusal> with_node(ClusterMap map, const Node& node, bool replaced) {
  for (auto& other : map.node())
    if (other.id() != node.id() && other.host() == node.host() && other.port() == node.port())
      return tl::unexpected<refusal>{
        {CONFLICT, "Node " + std::to_string(other.id()) + " already uses the address " + node.host()
                     + ":" + std::to_string(node.port()) + ". Give each node its own address."}};
  if (is_removed(map, node))
    return tl::unexpected<refusal>{{CONFLICT, "Node " + std::to_string(node.id())
                                                + " was removed from the cluster. Empty its data "
                                                  "directory to let it join as a new node."}};
  const auto hosts_before = hosts_of(map);
  auto* known = find_node(map, node.id());
  if (!known && map.max_node() != 0 && node.id() > map.max_node())
    return tl::unexpected<refusal>{
      {CONFLICT, fmt::format("The cluster was resized to end at node {}. Run `nodes resize` with a "
                             "count of at least {} to admit this node.",
                             map.max_node(), node.id())}};
  if (!known) {
    *map.add_node() = node;
  } else if (known->incarnation() != node.incarnation() && !replaced) {
    return tl::unexpected<refusal>{
      {CONFLICT, "Node " + std::to_string(node.id())
                   + " is already running with a different data directory. Choose another id, or "
                     "stop that node first."}};
  } else {
    if (known->incarnation() != node.incarnation())
      remember_removed(map, *known);
    auto state = known->state();
    auto changed = node;
    changed.set_state(state);
    if (changed.SerializeAsString() == known->SerializeAsString())
      return map;
    // The entry that is replaced may be the only sign of what the directory has used.
    if (const auto used = standalone_revision(map);
        map.cluster().empty() && used > finished_revision(map))
      map.set_standalone_revision(std::max(map.standalone_revision(), used));
    *known = changed;
  }
  finish_change(map, hosts_before);
  return map;
}

tl::expected<ClusterMap, refusal> with_wish(ClusterMap map, const ChangeNode& wish,
                                            const std::function<bool(const Node&)>& is_there) {
  auto* node = find_node(map, wish.node());
  auto name = "Node " + std::to_string(wish.node());
  if (!node)
    return tl::unexpected<refusal>{{NOT_FOUND, name + " is not in the cluster."}};
  auto others = std::ranges::count_if(
    map.node(), [&](auto& x) { return x.id() != wish.node() && x.hosts() && x.state() == ACTIVE; });
  if (wish.wish() != ChangeNode::UNDRAIN && node->hosts() && others == 0)
    return tl::unexpected<refusal>{
      {CONFLICT, name + " is the last active node that holds partitions. Add another node first."}};
  // Removing a node that is down takes no vote away.
  const auto loses_vote = wish.wish() == ChangeNode::REMOVE && is_there(*node);
  const auto hosts = node->hosts();
  if (loses_vote && node->state() == ACTIVE)
    return tl::unexpected<refusal>{
      {CONFLICT, name + " is still connected and active. Drain it or stop it first."}};
  const auto hosts_before = hosts_of(map);
  if (wish.wish() == ChangeNode::REMOVE) {
    remember_removed(map, *node);
    auto* nodes = map.mutable_node();
    nodes->erase(std::ranges::find_if(*nodes, [&](auto& x) { return x.id() == wish.node(); }));
  } else {
    node->set_state(wish.wish() == ChangeNode::DRAIN ? DRAINING : ACTIVE);
  }
  finish_change(map, hosts_before);
  if (loses_vote && hosts)
    if (auto refused = check_majorities(map, wish.node(), is_there))
      return tl::unexpected{std::move(*refused)};
  return map;
}

tl::expected<ClusterMap, refusal> with_max_node(const ClusterMap& map, uint32_t max_node) {
  auto next = map;
  const auto was_limited = map.max_node() != 0;
  if (was_limited)
    next.set_max_node(max_node);
  for (auto& node : *next.mutable_node())
    if (node.id() > max_node) {
      node.set_state(DRAINING);
      next.set_max_node(max_node);
    } else if (was_limited && node.id() > map.max_node()) {
      node.set_state(ACTIVE);
    }
  if (hosts_in(next, ACTIVE).empty())
    return tl::unexpected<refusal>{
      {CONFLICT, "No active node would be left to hold the partitions. Choose a larger count, or "
                 "undrain a node."}};
  next.clear_readmitted();
  for (const auto server : map.removed())
    if (const auto id = consensus::node_of(server); id <= max_node && !find_node(map, id))
      next.add_readmitted(server);
  if (next.SerializeAsString() == map.SerializeAsString())
    return next;
  finish_change(next, hosts_of(map));
  return next;
}

void place(ClusterMap& map) {
  auto active = hosts_in(map, ACTIVE);
  auto draining = hosts_in(map, DRAINING);
  auto wanted = std::min<size_t>(map.replicas(), active.size() + draining.size());
  if (can_use_zones(map))
    map.set_leader_zone(agreed_leader_zone(map));
  std::vector<std::vector<uint32_t>> chosen;
  if (zones_in_use(map).zones.empty()) {
    load replicas;
    for (const auto& now : map.placement())
      chosen.push_back(choose(map, now, wanted, active, draining, replicas));
    even_out(map, chosen, active, replicas);
  } else {
    chosen = spread_over_zones(map, wanted);
  }
  choose_leaders(map, chosen);
  cancel_pins_to_removed_nodes(map);
  for (size_t i = 0; i < chosen.size(); ++i) {
    auto& placement = *map.mutable_placement(static_cast<int>(i));
    placement.clear_load_move();
    // After the balancing, so that a pin displaces no other partition's leader.
    std::ranges::rotate(chosen[i], std::ranges::find(chosen[i], pinned_leader(map, placement)));
    placement.clear_node();
    for (auto id : chosen[i])
      placement.add_node(id);
  }
}

bool can_use_zones(const ClusterMap& map) {
  return declared_revisions(finished_revision(map)).runtime >= touchline_0_3;
}

zone_layout zones_in_use(const ClusterMap& map) {
  return can_use_zones(map) ? declared_zones(map) : zone_layout{};
}

tl::expected<ClusterMap, refusal> with_finished_upgrade(ClusterMap map, const Node& newest) {
  const auto revision = revision_of_version(newest.version());
  for (const auto& node : map.node()) {
    if (revision_of_version(node.version()) < revision)
      return tl::unexpected<refusal>{
        {CONFLICT, fmt::format("Node {} runs version {}. Upgrade it to {} first, or remove it.",
                               node.id(), node.version(), newest.version())}};
    if (node.runtime_revision() < newest.runtime_revision())
      return tl::unexpected<refusal>{
        {CONFLICT, fmt::format("Node {} runs a program that was built with an older Touchline "
                               "release. Upgrade it first, or remove it.",
                               node.id())}};
  }
  if (map.revision() >= revision && map.runtime_revision() >= newest.runtime_revision())
    return map;
  use_revisions_of(map, newest);
  map.set_upgraded(true);
  finish_change(map, hosts_of(map));
  return map;
}

tl::expected<ClusterMap, refusal> with_purge(ClusterMap map, uint64_t key, int64_t now_ms) {
  if (!has_archive(finished_revision(map)))
    return tl::unexpected{needs_finished_upgrade("erasure")};
  if (map.has_purge() && map.purge().key() == key)
    return map;
  auto& purge = *map.mutable_purge();
  // With the time, a map that has lost its newest changes does not use a number twice.
  purge.set_number(std::max(purge.number() + 1, static_cast<uint64_t>(now_ms)));
  purge.set_key(key);
  map.set_version(map.version() + 1);
  return map;
}

std::vector<consensus::server_id> servers_of(const ClusterMap& map, uint32_t partition) {
  std::vector<consensus::server_id> out;
  if (partition >= static_cast<uint32_t>(map.placement_size()))
    return out;
  for (auto id : map.placement(static_cast<int>(partition)).node())
    if (const auto* node = find_node(map, id))
      out.push_back(consensus::server_id_of(id, node->incarnation()));
  return out;
}

} // namespace touchline::cluster
