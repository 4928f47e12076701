#include "nodes/cluster/balance/load_planner.hpp"

#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/leader_pins.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <ranges>
#include <tuple>
#include <utility>
#include <vector>

namespace touchline::cluster {

namespace {

/// The share of a node's load by which a plan must lower the peak.
constexpr double least_relief = 0.2;
/// A plan ends with the steps that help less than this share of its first one.
constexpr double least_step = 0.1;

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

/// The mean loads and the last leaders. Nodes are fit, and partitions settled, only if they were so
/// in every sample.
load_sample summary_of(const std::deque<load_sample>& samples) {
  auto out = samples.back();
  for (auto& partition : out.partitions)
    partition.load = partition.records = 0;
  const auto count = static_cast<double>(samples.size());
  for (const auto& sample : samples) {
    for (auto [sum, x] : std::views::zip(out.partitions, sample.partitions)) {
      sum.load += x.load / count;
      sum.records += x.records / count;
      sum.is_settled = sum.is_settled && x.is_settled && x.leader == sum.leader;
    }
    std::erase_if(out.fit, [&sample](uint32_t node) { return !sample.fit.contains(node); });
    out.lacking_space.insert(sample.lacking_space.begin(), sample.lacking_space.end());
  }
  return out;
}

/// What the moves away from one node would have done in one sample.
class relief_trial {
public:
  relief_trial(const load_sample& sample, work_kind kind, node_loads loads, uint32_t from)
    : sample_{sample},
      kind_{kind},
      loads_{std::move(loads)},
      before_{loads_.at(from)},
      left_{before_} {}

  double load_before() const { return before_; }

  /// The share of `load_before` by which the node and all its receivers are below it, if this move
  /// is added.
  double relief_with(const planned_move& move) const {
    const auto weight = weight_of(sample_, move.partition, kind_);
    return 1
           - (std::max({left_ - weight, loads_.at(move.to) + weight, busiest_receiver_}) / before_);
  }

  void add(const planned_move& move) {
    const auto weight = weight_of(sample_, move.partition, kind_);
    left_ -= weight;
    busiest_receiver_ = std::max(busiest_receiver_, loads_.at(move.to) += weight);
  }

private:
  const load_sample& sample_;
  work_kind kind_;
  node_loads loads_;
  double before_;
  double left_;
  double busiest_receiver_ = 0;
};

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
  bool keeps_zones(const Placement& now, uint32_t leaving, uint32_t coming) const;
  uint32_t replica_to_replace(const Placement& now, uint32_t coming,
                              const node_loads& stored) const;
  std::vector<planned_move> possible_moves(uint32_t from, work_kind kind, bool may_copy) const;
  std::vector<planned_move> plan_relief(uint32_t from, work_kind kind, bool may_copy) const;
  void apply(const planned_move& move, uint32_t from, work_kind kind, const node_loads& measured);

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
      // A copy would slow down the node that is catching up, or the one that stands in for it.
      may_copy_ = false;
  }
  summary_.fit = std::move(receivers);
  for (const auto i : partitions()) {
    auto& seen = summary_.partitions[i];
    const auto& wanted = placement(i);
    const auto first = wanted.node().empty() ? 0 : wanted.node(0);
    may_copy_ = may_copy_ && seen.is_settled;
    // If the preferred node is not fit, the present leader stands in for it, and can be moved.
    const auto is_taking_over = seen.leader != first && summary_.fit.contains(first);
    if (is_taking_over)
      seen.leader = first;
    else if (seen.is_settled && wanted.pinned() == 0 && !situation.resting.contains(i))
      movable_.insert(i);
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
    if (!std::ranges::contains(now.node(), from)
        || (summary_.partitions[i].leader == from) != moves_leader)
      continue;
    const auto needs_leader_zone = moves_leader && zones_.is_in_leader_zone(now.node(0));
    for (const auto to : summary_.fit) {
      if (to == from || (needs_leader_zone && !zones_.is_in_leader_zone(to)))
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

/// Greedy: each step is the one that helps most in its worst sample. Empty unless all steps
/// together help enough. There can be more of them than one change of the map may make.
std::vector<planned_move> load_planner::plan_relief(uint32_t from, work_kind kind,
                                                    bool may_copy) const {
  const auto threshold = 1.0 * situation_.threshold * (may_copy ? copy_threshold_factor : 1);
  std::vector<relief_trial> trials;
  for (const auto& sample : situation_.samples)
    if (trials.emplace_back(sample, kind, loads_in(sample, kind), from).load_before() < threshold)
      return {};
  const auto relief_with = [&trials](const planned_move& move) {
    return std::ranges::min(trials | std::views::transform([&move](const relief_trial& x) {
                              return x.relief_with(move);
                            }));
  };
  auto loads = loads_in(summary_, kind);
  auto left = possible_moves(from, kind, may_copy);
  std::vector<planned_move> plan;
  double relief = 0;
  double least_gain = 0;
  while (!left.empty()) {
    const auto best = std::ranges::max(left, {}, [&](const planned_move& x) {
      return std::tuple{relief_with(x), x.replaced == 0, -loads[x.to]};
    });
    const auto gain = relief_with(best) - relief;
    if (gain <= least_gain)
      break;
    if (plan.empty())
      least_gain = least_step * gain;
    relief += gain;
    plan.push_back(best);
    for (auto& trial : trials)
      trial.add(best);
    loads[best.to] += weight_of(summary_, best.partition, kind);
    std::erase_if(left, [&best](const planned_move& x) { return x.partition == best.partition; });
  }
  if (relief < least_relief)
    plan.clear();
  return plan;
}

void load_planner::apply(const planned_move& move, uint32_t from, work_kind kind,
                         const node_loads& measured) {
  const auto rounded = [](double x) { return static_cast<uint64_t>(std::llround(x)); };
  auto& changed = *map_.mutable_placement(static_cast<int>(move.partition));
  auto& note = *changed.mutable_load_move();
  note.set_map_version(map_.version() + 1);
  note.set_time_ms(situation_.time_ms);
  note.set_is_of_leader(kind == work_kind::leading);
  note.set_from(from);
  note.set_to(move.to);
  note.set_replaced(move.replaced);
  note.set_from_load(rounded(measured.at(from)));
  note.set_to_load(rounded(measured.at(move.to)));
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
    auto plan = plan_relief(from, kind, false);
    if (plan.empty() && may_copy_)
      plan = plan_relief(from, kind, true);
    for (const auto& move : plan) {
      if (moves_ == max_load_moves || (move.replaced != 0 && !may_copy_))
        break;
      apply(move, from, kind, loads);
    }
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
