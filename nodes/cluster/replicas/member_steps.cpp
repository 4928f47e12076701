#include "nodes/cluster/replicas/member_steps.hpp"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

namespace touchline::cluster {

namespace {

using consensus::server_role;

bool is_wanted(const group_view& group, consensus::server_id id) {
  return std::ranges::find(group.wanted, id) != group.wanted.end();
}

member_step change_to(std::vector<consensus::server> members) {
  std::ranges::sort(members, {}, &consensus::server::id);
  return {member_move::change, std::move(members), 0};
}

/// The next step of the first server that is wanted and no voter yet.
std::optional<member_step> add_or_promote(const group_view& group) {
  auto members = group.members;
  for (auto id : group.wanted) {
    auto at = std::ranges::find(members, id, &consensus::server::id);
    if (at == members.end()) {
      if (!group.is_connected(id))
        continue;
      members.push_back({id, server_role::standby});
      return change_to(std::move(members));
    }
    // Others need not wait for one that is away.
    if (at->role == server_role::voter || !group.is_connected(id))
      continue;
    switch (group.catch_up_of(id)) {
      case consensus::catch_up_state::finished:
        at->role = server_role::voter;
        return change_to(std::move(members));
      case consensus::catch_up_state::running:
        return member_step{member_move::wait, {}, id};
      default:
        return member_step{member_move::catch_up, {}, id};
    }
  }
  return std::nullopt;
}

/// Whether the leader can count on a member to acknowledge its entries.
bool responds(const group_view& group, consensus::server_id id) {
  const auto node = consensus::node_of(id);
  return id == group.self
         || (group.is_connected(id) && !is_replaced(group.wanted, id)
             && std::ranges::count(group.behind, node) == 0);
}

/// A new membership applies as soon as it is appended, so only its own majority can commit it.
bool keeps_majority_without(const group_view& group, const consensus::server& leaves) {
  if (leaves.role != server_role::voter)
    return true;
  int margin = 0;
  for (const auto& x : group.members)
    if (x.role == server_role::voter && x.id != leaves.id)
      margin += responds(group, x.id) ? 1 : -1;
  return margin > 0;
}

member_step remove_member(const group_view& group, consensus::server_id id) {
  if (id == group.self)
    return {member_move::hand_over, {}, 0};
  auto members = group.members;
  std::erase_if(members, [id](const auto& x) { return x.id == id; });
  return change_to(std::move(members));
}

/// A new voter often shares a zone with the one that it replaces, and the group cannot lose that
/// zone until the old one has left. So that one leaves before the next replica is copied. Going
/// from an even to an odd number of voters never lowers the number of failures that are tolerated.
std::optional<member_step> remove_replaced(const group_view& group) {
  std::vector<consensus::server_id> voters;
  for (const auto& x : group.members)
    if (x.role == server_role::voter)
      voters.push_back(x.id);
  if (group.layout.zones.empty() || voters.size() <= group.wanted.size() || voters.size() % 2 != 0)
    return std::nullopt;
  const auto leaves = *std::ranges::max_element(voters, {}, [&](consensus::server_id id) {
    const auto in_zone = std::ranges::count_if(voters, [&](consensus::server_id other) {
      return group.layout.share_zone(consensus::node_of(id), consensus::node_of(other));
    });
    const auto is_other = id != group.self;
    return std::tuple{!is_wanted(group, id), !responds(group, id), in_zone, is_other};
  });
  if (!keeps_majority_without(group, {leaves, server_role::voter}))
    return std::nullopt;
  return remove_member(group, leaves);
}

bool has_obstacle(const group_view& group, consensus::server_id id) {
  return group.pin.obstacles.contains(consensus::node_of(id));
}

bool is_responding_voter(const group_view& group, consensus::server_id id) {
  const auto at = std::ranges::find(group.members, id, &consensus::server::id);
  return at != group.members.end() && at->role == server_role::voter && responds(group, id);
}

/// Leads while a pin yields. The leader stays unless another voter is better, so that leadership
/// does not go round when every node has a broken link.
consensus::server_id stand_in_for_pin(const group_view& group) {
  const auto merit = [&group](consensus::server_id id) {
    return std::pair{!has_obstacle(group, id),
                     group.layout.is_in_leader_zone(consensus::node_of(id))};
  };
  auto best = group.self;
  for (const auto id : group.wanted)
    if (!has_obstacle(group, id) && is_responding_voter(group, id) && merit(id) > merit(best))
      best = id;
  return best;
}

} // namespace

bool is_replaced(const std::vector<consensus::server_id>& wanted, consensus::server_id id) {
  return std::ranges::any_of(wanted, [id](consensus::server_id other) {
    return other != id && consensus::node_of(other) == consensus::node_of(id);
  });
}

member_step next_member_step(const group_view& group) {
  if (auto step = remove_replaced(group))
    return std::move(*step);
  if (auto step = add_or_promote(group))
    return std::move(*step);
  auto there = std::ranges::count_if(
    group.members, [&](auto& x) { return x.role == server_role::voter && is_wanted(group, x.id); });
  if (static_cast<size_t>(there) < group.wanted.size())
    return {};
  auto leaves = std::ranges::find_if(group.members, [&](auto& x) {
    return !is_wanted(group, x.id) && keeps_majority_without(group, x);
  });
  return leaves == group.members.end() ? member_step{} : remove_member(group, leaves->id);
}

std::vector<uint32_t> voter_nodes(const std::vector<consensus::server>& members) {
  std::vector<uint32_t> out;
  for (const auto& x : members)
    if (x.role == server_role::voter)
      out.push_back(consensus::node_of(x.id));
  return out;
}

consensus::server_id preferred_leader(const group_view& group) {
  // The map puts another node first while the pinned one is draining.
  if (const auto pinned = group.wanted.front(); consensus::node_of(pinned) == group.pin.node)
    return has_obstacle(group, pinned) ? stand_in_for_pin(group) : pinned;
  const auto found = std::ranges::find_if(group.wanted, [&group](consensus::server_id id) {
    return group.layout.is_in_leader_zone(consensus::node_of(id))
           && (id == group.self || group.is_connected(id));
  });
  // The map's leader is outside the leader zone only if the nodes there are draining.
  const auto first = group.wanted.front();
  return found != group.wanted.end() && group.layout.is_in_leader_zone(consensus::node_of(first))
           ? *found
           : first;
}

PinState pin_state_of(const group_view& group, bool leads) {
  if (leads && consensus::node_of(group.self) == group.pin.node)
    return PIN_HELD;
  if (const auto at = group.pin.obstacles.find(group.pin.node); at != group.pin.obstacles.end())
    return at->second;
  return group.wanted.empty() || is_responding_voter(group, group.wanted.front()) ? PIN_MOVING
                                                                                  : PIN_CATCHING_UP;
}

consensus::server_id successor_in(const group_view& group, uint32_t node) {
  consensus::server_id out = 0;
  uint64_t furthest = 0;
  for (auto& server : group.members) {
    if (server.role != server_role::voter || server.id == group.self
        || !group.is_connected(server.id) || (node != 0 && consensus::node_of(server.id) != node))
      continue;
    if (auto match = group.match_of(server.id) + (is_wanted(group, server.id) ? 1 : 0);
        match >= furthest) {
      furthest = match;
      out = server.id;
    }
  }
  return out;
}

} // namespace touchline::cluster
