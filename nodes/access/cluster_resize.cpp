#include "nodes/access/cluster_resize.hpp"

#include "nodes/access/membership_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <thread>
#include <utility>

namespace touchline::nodes {

namespace {

/// What a partition must do before another node is removed; empty for nothing.
std::string pending_move(cluster_access& access, const cluster::ClusterMap& map, int partition,
                         uint32_t count, bool is_next_down) {
  cluster::Request question;
  question.mutable_partition()->set_members(true);
  const auto reply = access.ask_partition(static_cast<uint32_t>(partition), question);
  if (!reply || reply->members().role() != "leader")
    return fmt::format("Waiting for partition {} to elect a leader.", partition);
  const auto& voters = reply->members().voters();
  auto members = voters;
  members.MergeFrom(reply->members().standbys());
  const auto& placed = map.placement(partition).node();
  // A node that is down can hold up the moves, and has no vote to lose.
  if (is_next_down || std::ranges::all_of(members, [count](uint32_t id) { return id <= count; }))
    return {};
  for (const auto id : placed)
    if (std::ranges::count(voters, id) == 0)
      return fmt::format("Waiting for node {} to copy partition {}.", id, partition);
  for (const auto id : members)
    if (id > count && std::ranges::count(placed, id) == 0)
      return fmt::format("Waiting for partition {} to leave node {}.", partition, id);
  return {};
}

/// Takes the next step and describes it; empty when none is left.
std::string take_resize_step(cluster_access& access, uint32_t count) {
  const auto map = read_map(access);
  if (!map || map->version() == 0)
    return "Waiting for the cluster map.";
  const auto connected = access.connected();
  // Nodes that are down go first, and then the highest id, which no other node has to call.
  std::pair<bool, uint32_t> next;
  for (const auto& node : map->node())
    if (node.id() > count)
      next = std::max(next, {std::ranges::count(connected, node.id()) == 0, node.id()});
  const auto [is_down, id] = next;
  if (id != 0 && map->max_node() != count)
    return "Waiting for the cluster map to show the new size.";
  for (int i = 0; i < map->placement_size(); ++i)
    if (auto move = pending_move(access, *map, i, count, is_down); !move.empty())
      return move;
  if (id == 0)
    return {};
  const auto removed = access.ask(change_question(cluster::ChangeNode::REMOVE, id));
  if (!removed && removed.error().code != NOT_FOUND)
    return removed.error().text.text();
  return fmt::format("Removing node {}.", id);
}

} // namespace

tl::expected<void, refusal> resize_cluster(cluster_access& access, uint32_t count,
                                           std::chrono::seconds timeout,
                                           const std::function<void(const std::string&)>& report) {
  constexpr std::chrono::milliseconds interval{250};
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  cluster::Request order;
  order.mutable_change()->set_max_node(count);
  if (const auto begun = access.ask(order); !begun) {
    if (begun.error().code == NOT_FOUND)
      return tl::unexpected<refusal>{
        {UNSUPPORTED,
         "A node runs a version that cannot resize a cluster. Upgrade all nodes first."}};
    return tl::unexpected{begun.error()};
  }
  for (std::string last;; std::this_thread::sleep_for(interval)) {
    const auto step = take_resize_step(access, count);
    if (step.empty())
      return {};
    if (std::exchange(last, step) != step)
      report(step);
    if (std::chrono::steady_clock::now() > deadline)
      return tl::unexpected<refusal>{
        {DEADLINE_EXCEEDED, "The resize has not finished. " + step
                              + " Keep all nodes running, and run the command again."}};
  }
}

} // namespace touchline::nodes
