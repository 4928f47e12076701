#include "nodes/reports/pin_reports.hpp"

#include "messages/runtime/gateway_address.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/access/partition_census.hpp"
#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/membership/leader_pins.hpp"
#include "text/counted.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <limits>
#include <span>
#include <thread>
#include <utility>

namespace touchline::reports {

namespace {

using nlohmann::json;

/// How long a command waits for the pinned node to take over.
constexpr std::chrono::seconds takeover_timeout{5};
constexpr std::chrono::milliseconds takeover_interval{50};
/// The kinds that `pin` lists as text. Its JSON has all.
constexpr size_t listed_kinds = 8;

/// Adds a line to a report that `sentence` has made.
void add_pin_line(report& to, const std::string& line) {
  to.before += line + '\n';
  to.data["message"] = to.data["message"].get<std::string>() + ' ' + line;
}

std::string transferring_text(uint32_t partition, uint32_t node) {
  return fmt::format("Transferring leadership of partition {} to node {}.", partition, node);
}

/// The nodes of `from` that `other` does not have.
std::vector<uint32_t> replicas_only_in(const cluster::Placement& from,
                                       const cluster::Placement& other) {
  std::vector<uint32_t> out;
  std::ranges::copy_if(from.node(), std::back_inserter(out),
                       [&other](uint32_t id) { return std::ranges::count(other.node(), id) == 0; });
  std::ranges::sort(out);
  return out;
}

/// Adds the pin that is replaced, the replicas that move, and a leader zone that is overridden.
void add_side_effects(report& to, const cluster::ClusterMap& before,
                      const cluster::ClusterMap& after, uint32_t partition) {
  const auto& was = before.placement(static_cast<int>(partition));
  const auto& now = after.placement(static_cast<int>(partition));
  const auto replaces = was.pinned() != 0 && was.pinned() != now.pinned();
  to.data["replaced_pin"] = replaces ? json(was.pinned()) : json{};
  if (replaces)
    add_pin_line(to, fmt::format("This replaces the partition's pin to node {}.", was.pinned()));
  const auto added = replicas_only_in(now, was);
  const auto removed = replicas_only_in(was, now);
  to.data["replicas_added"] = added;
  to.data["replicas_removed"] = removed;
  if (!added.empty())
    add_pin_line(to, fmt::format("The partition's replica moves from {} to {}.",
                                 cluster::enumerate("node", removed),
                                 cluster::enumerate("node", added)));
  if (const auto& zone = after.leader_zone();
      !zone.empty() && nodes::zone_of(after, now.pinned()) != zone)
    add_pin_line(to, fmt::format("The pin overrides the leader zone, {}.", zone));
}

/// "12 other entities", or "more than 1012 other entities".
std::string entities_text(std::span<const nodes::kind_count> kinds, bool is_complete) {
  uint64_t total = 0;
  for (const auto& x : kinds)
    total += x.entities;
  const auto* bound = std::ranges::any_of(kinds, &nodes::kind_count::has_more) ? "more than "
                      : is_complete                                            ? ""
                                                                               : "at least ";
  return bound + counted(total, "other entity", "other entities");
}

void add_census(report& to, const nodes::partition_census& census) {
  auto& all = to.data["other_entities"] = json::array();
  for (const auto& x : census.kinds)
    all.push_back({{"kind", x.kind},
                   {"entities", x.entities},
                   {"has_more", x.has_more},
                   {"example", x.example}});
  to.data["is_complete"] = census.is_complete;
  if (census.kinds.empty() && census.is_complete) {
    to.before += "The partition has no other entities.\n";
    return;
  }
  to.before += "The pin also applies to " + entities_text(census.kinds, census.is_complete)
               + " in this partition:\n";
  constexpr size_t example_width = 16;
  to.table = text_table{{{"Kind"}, {"Entities", true}, {"Example", false, example_width}}, {}};
  const std::span kinds{census.kinds};
  for (const auto& x : kinds.first(std::min(listed_kinds, kinds.size())))
    to.table->rows.push_back(
      {x.kind, std::to_string(x.entities) + (x.has_more ? "+" : ""), single_line(x.example)});
  if (kinds.size() > listed_kinds)
    to.after = "Not shown: " + counted(kinds.size() - listed_kinds, "more kind")
               + ". The JSON output lists all kinds.\n";
}

} // namespace

pin_commands::pin_commands(nodes::cluster_access& access, nodes::cluster_questions& questions,
                           std::string unpin)
  : access_{access},
    questions_{questions},
    unpin_{std::move(unpin)} {}

report_result pin_commands::pin(const std::string& address, uint32_t node) {
  const auto partition = partition_of(address);
  if (!partition)
    return tl::unexpected{partition.error()};
  const auto map = map_with(*partition);
  if (!map)
    return tl::unexpected{map.error()};
  // A node of an older release could not say why it refuses.
  if (auto refused = cluster::check_pins_possible(*map))
    return tl::unexpected{std::move(*refused)};
  // Counted first, so that a failure changes nothing.
  const auto census = nodes::take_census(access_.reads(), *partition, address);
  if (!census)
    return tl::unexpected{census.error()};
  return set_pin(*map, *partition, node).map([&](report out) {
    out.data["address"] = address;
    out.before.insert(0, fmt::format("{} is in partition {}.\n", single_line(address), *partition));
    add_census(out, *census);
    return out;
  });
}

report_result pin_commands::transfer(uint64_t partition, uint32_t node) {
  return map_with(partition).and_then([&](const cluster::ClusterMap& map) -> report_result {
    // This includes node 0, which the controller would take for a cancellation.
    if (auto unknown = cluster::check_known_node(map, node))
      return tl::unexpected{std::move(*unknown)};
    const auto number = static_cast<uint32_t>(partition);
    return cluster::check_pins_possible(map) ? hand_over(map, number, node)
                                             : set_pin(map, number, node);
  });
}

report_result pin_commands::unpin(const std::string& address) {
  return partition_of(address).and_then([this](uint32_t partition) { return unpin(partition); });
}

report_result pin_commands::unpin(uint64_t partition) {
  const auto map = map_with(partition);
  if (!map)
    return tl::unexpected{map.error()};
  const auto number = static_cast<uint32_t>(partition);
  const auto node = cluster::pinned_node(*map, number);
  // The map that was read may be a moment old, so the controller is asked even without a pin.
  if (node != 0 || !cluster::check_pins_possible(*map))
    if (const auto done = questions_.pin(number, 0); !done)
      return tl::unexpected{done.error()};
  return sentence(
    node == 0 ? fmt::format("Partition {} is not pinned.", number)
              : fmt::format("Partition {} is no longer pinned to node {}. The cluster chooses its "
                            "leader again.",
                            number, node),
    {{"partition", number}, {"node", node == 0 ? json{} : json(node)}});
}

/// Any text hashes to a partition, so a mistyped address would change the wrong one.
tl::expected<uint32_t, refusal> pin_commands::partition_of(const std::string& address) {
  if (is_gateway_address(address))
    return tl::unexpected<refusal>{
      {INVALID_ARGUMENT, excerpt(address)
                           + " is the address of a gateway, which always runs on its own node. "
                             "Give the address of an entity."}};
  const auto partition = access_.routes().index_of(address);
  cluster::ActorsQuery query;
  query.set_pattern(address);
  query.set_limit(1);
  const auto found = questions_.actors(query);
  if (!found)
    return tl::unexpected{found.error()};
  const auto& page = found->value;
  if (page.actor_size() > 0 && page.actor(0).address() == address)
    return partition;
  if (std::ranges::count(page.missing_partition(), partition) > 0)
    return tl::unexpected<refusal>{
      {UNAVAILABLE, fmt::format("Partition {} has no leader at the moment. Retry in a few seconds.",
                                partition)}};
  return tl::unexpected<refusal>{
    {NOT_FOUND, "There is no entity at \"" + excerpt(address)
                  + "\". Use `actors PATTERN` to find its full address."}};
}

/// The cluster map, if it has this partition.
tl::expected<cluster::ClusterMap, refusal> pin_commands::map_with(uint64_t partition) {
  auto map = nodes::read_map(access_);
  if (map && map->version() == 0)
    return tl::unexpected<refusal>{
      {UNAVAILABLE, "The node has not joined its cluster yet. Retry in a few seconds."}};
  const auto number = std::min<uint64_t>(partition, std::numeric_limits<uint32_t>::max());
  if (auto refused
      = map ? cluster::check_partition(*map, static_cast<uint32_t>(number)) : std::nullopt)
    return tl::unexpected{std::move(*refused)};
  return map;
}

report_result pin_commands::set_pin(const cluster::ClusterMap& before, uint32_t partition,
                                    uint32_t node) {
  if (const auto done = questions_.pin(partition, node); !done)
    return tl::unexpected{done.error()};
  const auto state = await_leader(partition, node);
  auto out = sentence(state == cluster::PIN_HELD
                        ? fmt::format("Node {} leads partition {}.", node, partition)
                        : fmt::format("Node {} will lead partition {} as soon as it can. For now, "
                                      "{}. `partitions` shows the progress.",
                                      node, partition, nodes::pin_delay_text(node, state)),
                      {{"partition", partition}, {"node", node}});
  out.data["pin"] = nodes::pin_json(node, state);
  add_pin_line(out, fmt::format("The partition stays pinned to this node until you run `{} {}`.",
                                unpin_, partition));
  if (const auto after = nodes::read_map(access_);
      after && cluster::pinned_node(*after, partition) == node)
    add_side_effects(out, before, *after, partition);
  return out;
}

report_result pin_commands::hand_over(const cluster::ClusterMap& map, uint32_t partition,
                                      uint32_t node) {
  const auto done = questions_.transfer(partition, node);
  if (!done)
    return tl::unexpected{done.error()};
  const auto& note = done->value.note;
  auto out = sentence(note.empty() ? transferring_text(partition, node) : note,
                      {{"partition", partition}, {"node", node}, {"pin", nullptr}});
  if (cluster::has_choice_of_leaders(map))
    add_pin_line(out, fmt::format("This will not last: leadership moves back to the preferred node "
                                  "in a few seconds. To make it last, upgrade all nodes, run "
                                  "\"{} upgrade finish\", and transfer it again.",
                                  program_name()));
  return out;
}

cluster::PinState pin_commands::await_leader(uint32_t partition, uint32_t node) {
  cluster::Request question;
  question.mutable_partition()->set_members(true);
  const auto deadline = std::chrono::steady_clock::now() + takeover_timeout;
  while (true) {
    const auto reply = access_.ask_partition(partition, question);
    const auto state = reply && reply->members().pinned() == node ? reply->members().pin_state()
                                                                  : cluster::PIN_MOVING;
    if (state == cluster::PIN_HELD || !reply || std::chrono::steady_clock::now() > deadline)
      return state;
    std::this_thread::sleep_for(takeover_interval);
  }
}

} // namespace touchline::reports
