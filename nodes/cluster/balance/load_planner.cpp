#include "nodes/cluster/balance/load_planner.hpp"

#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/leader_pins.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <ranges>
#include <utility>
#include <vector>

namespace touchline::cluster {

namespace {

/// The share of a node's load by which all moves together must lower the peak, and each of them.
constexpr double least_relief = 0.2;
constexpr double least_step = 0.02;
/// A copy must help twice as much as a change of leader to be preferred to it.
constexpr double copy_discount = 0.5;

/// The two are balanced separately. Each is then even when the partitions are equally busy, and
/// neither needs an exchange rate to the other.
enum class work_kind : uint8_t { leading, storing };

/// By node.
using node_loads = std::map<uint32_t, double>;

struct planned_move {
  uint32_t partition = 0;
  uint32_t to = 0;
  /// See `LoadMove.replaced`.
  uint32_t replaced = 0;
};

double weight_of(const load_sample& sample, uint32_t partition, work_kind kind) {
  const auto& x = sample.partitions[partition];
  return kind == work_kind::leading ? x.load : x.records;
}

/// The mean loads, the last leaders, and only what was well in every sample.
load_sample summary_of(const std::deque<load_sample>& samples) {
  auto out = samples.back();
  for (auto& partition : out.partitions)
    partition.load = partition.records = 0;
  const auto count = static_cast<double>(samples.size());
  for (const auto& sample : samples) {
    for (auto [sum, x] : std::views::zip(out.partitions, sample.partitions)) {
      sum.load += x.load / count;
      sum.records += x.records / count;
      sum.is_settled = sum.is_settled && x.is_settled;
    }
    std::erase_if(out.fit, [&sample](uint32_t node) { return !sample.fit.contains(node); });
    out.lacking_space.insert(sample.lacking_space.begin(), sample.lacking_space.end());
  }
  return out;
}

/// Plans one change of the map.
class load_planner {
public:
  load_planner(ClusterMap map, const load_situation& situation);

  /// Tries to relieve each node, the busiest first.
  void balance(work_kind kind);

  std::optional<ClusterMap> finish() &&;

private:
  const Placement& placement(uint32_t partition) const {
    return map_.placement(static_cast<int>(partition));
  }
  auto partitions() const {
    return std::views::iota(0U, static_cast<uint32_t>(map_.placement_size()));
  }

  node_loads loads_in(const load_sample& sample, work_kind kind) const;
  bool is_always_above(uint32_t node, work_kind kind, double load) const;
  bool keeps_zones(const Placement& now, uint32_t leaving, uint32_t coming) const;
  uint32_t replica_to_replace(const Placement& now, uint32_t coming,
                              const node_loads& stored) const;
  std::vector<planned_move> possible_moves(uint32_t from, work_kind kind, bool may_copy) const;
  std::vector<planned_move> plan_relief(uint32_t from, work_kind kind) const;
  bool relieves(const std::vector<planned_move>& plan, uint32_t from, work_kind kind,
                const load_sample& sample) const;
  void apply(const planned_move& move, uint32_t from, work_kind kind);

  ClusterMap map_;
  const load_situation& situation_;
  zone_layout zones_;
  load_sample summary_;
  /// The partitions that may still move in this change.
  std::set<uint32_t> movable_;
  size_t moves_ = 0;
  bool may_copy_ = true;
};

load_planner::load_planner(ClusterMap map, const load_situation& situation)
  : map_{std::move(map)},
    situation_{situation},
    zones_{zones_in_use(map_)},
    summary_{summary_of(situation.samples)} {
  std::set<uint32_t> receivers;
  for (const auto& node : map_.node()) {
    if (!node.hosts() || node.state() != ACTIVE)
      continue;
    if (summary_.fit.contains(node.id()))
      receivers.insert(node.id());
    else
      // A cluster that has a node down or lagging must not spend its strength on copies.
      may_copy_ = false;
  }
  summary_.fit = std::move(receivers);
  for (const auto i : partitions()) {
    auto& seen = summary_.partitions[i];
    const auto& wanted = placement(i);
    const auto first = wanted.node().empty() ? 0 : wanted.node(0);
    may_copy_ = may_copy_ && seen.is_settled;
    if (seen.is_settled && seen.leader == first && wanted.pinned() == 0
        && !situation.resting.contains(i))
      movable_.insert(i);
    // It is about to take over, unless it leads already.
    if (summary_.fit.contains(first))
      seen.leader = first;
  }
}

node_loads load_planner::loads_in(const load_sample& sample, work_kind kind) const {
  node_loads out;
  for (const auto& node : map_.node())
    out[node.id()] = 0;
  for (const auto i : partitions())
    if (kind == work_kind::leading)
      out[summary_.partitions[i].leader] += weight_of(sample, i, kind);
    else
      for (const auto node : placement(i).node())
        out[node] += weight_of(sample, i, kind);
  return out;
}

bool load_planner::is_always_above(uint32_t node, work_kind kind, double load) const {
  return std::ranges::all_of(situation_.samples, [&](const load_sample& sample) {
    return loads_in(sample, kind)[node] >= load;
  });
}

/// A replica stays in its zone, or goes to one that has none. It never leaves the leader zone.
bool load_planner::keeps_zones(const Placement& now, uint32_t leaving, uint32_t coming) const {
  const auto shares_zone = [&](uint32_t node) { return zones_.share_zone(node, coming); };
  return shares_zone(leaving)
         || (!zones_.is_in_leader_zone(leaving) && std::ranges::none_of(now.node(), shares_zone));
}

/// The busiest node that a new leader can replace; 0 for none. Of equals it takes a follower, which
/// saves one change of leader.
uint32_t load_planner::replica_to_replace(const Placement& now, uint32_t coming,
                                          const node_loads& stored) const {
  uint32_t out = 0;
  for (const auto node : now.node())
    if (keeps_zones(now, node, coming) && (out == 0 || stored.at(node) >= stored.at(out)))
      out = node;
  return out;
}

std::vector<planned_move> load_planner::possible_moves(uint32_t from, work_kind kind,
                                                       bool may_copy) const {
  const auto stored = loads_in(summary_, work_kind::storing);
  const auto moves_leader = kind == work_kind::leading;
  std::vector<planned_move> out;
  for (const auto i : movable_) {
    const auto& now = placement(i);
    if (!std::ranges::contains(now.node(), from) || (now.node(0) == from) != moves_leader)
      continue;
    for (const auto to : summary_.fit) {
      if (to == from
          || (moves_leader && zones_.is_in_leader_zone(from) && !zones_.is_in_leader_zone(to)))
        continue;
      if (std::ranges::contains(now.node(), to)) {
        if (moves_leader)
          out.push_back({i, to});
      } else if (may_copy && !summary_.lacking_space.contains(to)) {
        const auto replaced = moves_leader ? replica_to_replace(now, to, stored) : from;
        if (replaced != 0 && keeps_zones(now, replaced, to))
          out.push_back({i, to, replaced});
      }
    }
  }
  return out;
}

/// Greedy: each step is the one that lowers most the peak of `from` and the nodes that receive.
std::vector<planned_move> load_planner::plan_relief(uint32_t from, work_kind kind) const {
  const double threshold = situation_.threshold;
  if (!is_always_above(from, kind, threshold))
    return {};
  auto left = possible_moves(
    from, kind, may_copy_ && is_always_above(from, kind, threshold * copy_threshold_factor));
  auto loads = loads_in(summary_, kind);
  const auto least_gain = least_step * loads[from];
  double busiest_receiver = 0;
  const auto gain_of = [&](const planned_move& x) {
    const auto weight = weight_of(summary_, x.partition, kind);
    return loads[from] - std::max({loads[from] - weight, loads[x.to] + weight, busiest_receiver});
  };
  std::vector<planned_move> plan;
  while (moves_ + plan.size() < max_load_moves && !left.empty()) {
    const auto best = std::ranges::max(left, {}, [&](const planned_move& x) {
      return std::pair{gain_of(x) * (x.replaced == 0 ? 1 : copy_discount), -loads[x.to]};
    });
    if (gain_of(best) < least_gain)
      break;
    const auto weight = weight_of(summary_, best.partition, kind);
    loads[from] -= weight;
    loads[best.to] += weight;
    busiest_receiver = std::max(busiest_receiver, loads[best.to]);
    plan.push_back(best);
    std::erase_if(left, [&best](const planned_move& x) {
      return x.partition == best.partition || (x.replaced != 0 && best.replaced != 0);
    });
  }
  return plan;
}

bool load_planner::relieves(const std::vector<planned_move>& plan, uint32_t from, work_kind kind,
                            const load_sample& sample) const {
  auto loads = loads_in(sample, kind);
  const auto allowed = (1 - least_relief) * loads[from];
  for (const auto& move : plan) {
    loads[from] -= weight_of(sample, move.partition, kind);
    loads[move.to] += weight_of(sample, move.partition, kind);
  }
  return loads[from] <= allowed && std::ranges::all_of(plan, [&](const planned_move& x) {
           return loads[x.to] <= allowed;
         });
}

void load_planner::apply(const planned_move& move, uint32_t from, work_kind kind) {
  const auto rounded = [](double x) { return static_cast<uint64_t>(std::llround(x)); };
  auto loads = loads_in(summary_, kind);
  auto& changed = *map_.mutable_placement(static_cast<int>(move.partition));
  auto& note = *changed.mutable_load_move();
  note.set_map_version(map_.version() + 1);
  note.set_time_ms(situation_.time_ms);
  note.set_is_of_leader(kind == work_kind::leading);
  note.set_from(from);
  note.set_to(move.to);
  note.set_replaced(move.replaced);
  note.set_from_load(rounded(loads[from]));
  note.set_to_load(rounded(loads[move.to]));
  note.set_partition_load(rounded(weight_of(summary_, move.partition, kind)));
  auto& nodes = *changed.mutable_node();
  std::ranges::replace(nodes, move.replaced, move.to);
  if (kind == work_kind::leading) {
    std::rotate(nodes.begin(), std::ranges::find(nodes, move.to), nodes.end());
    summary_.partitions[move.partition].leader = move.to;
  }
  movable_.erase(move.partition);
  may_copy_ = may_copy_ && move.replaced == 0;
  ++moves_;
}

void load_planner::balance(work_kind kind) {
  const auto loads = loads_in(summary_, kind);
  auto nodes = loads | std::views::keys | std::ranges::to<std::vector>();
  std::ranges::stable_sort(nodes, std::greater{}, [&loads](uint32_t id) { return loads.at(id); });
  for (const auto from : nodes) {
    const auto plan = plan_relief(from, kind);
    if (std::ranges::all_of(situation_.samples, [&](const load_sample& sample) {
          return relieves(plan, from, kind, sample);
        }))
      for (const auto& move : plan)
        apply(move, from, kind);
  }
}

std::optional<ClusterMap> load_planner::finish() && {
  if (moves_ == 0)
    return std::nullopt;
  map_.set_version(map_.version() + 1);
  return std::move(map_);
}

} // namespace

std::optional<ClusterMap> with_load_moves(const ClusterMap& map, const load_situation& situation) {
  // As with pins, a controller of 0.4.0 would undo the moves.
  if (check_pins_possible(map))
    return std::nullopt;
  load_planner planner{map, situation};
  planner.balance(work_kind::leading);
  planner.balance(work_kind::storing);
  return std::move(planner).finish();
}

} // namespace touchline::cluster
