#include "nodes/cluster/replicas/member_steps.hpp"

#include <algorithm>
#include <optional>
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

} // namespace

member_step next_member_step(const group_view& group) {
  if (auto step = add_or_promote(group))
    return std::move(*step);
  auto there = std::ranges::count_if(
    group.members, [&](auto& x) { return x.role == server_role::voter && is_wanted(group, x.id); });
  if (static_cast<size_t>(there) < group.wanted.size())
    return {};
  auto leaves
    = std::ranges::find_if(group.members, [&](auto& x) { return !is_wanted(group, x.id); });
  if (leaves == group.members.end())
    return {};
  if (leaves->id == group.self)
    return {member_move::hand_over, {}, 0};
  auto members = group.members;
  std::erase(members, *leaves);
  return change_to(std::move(members));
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
