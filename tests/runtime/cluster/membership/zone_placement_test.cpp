// Where replicas and leaders are placed in clusters with and without zones.
#include <boost/test/unit_test.hpp>

#include "tests/runtime/cluster/membership/zoned_map.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <tuple>

using namespace touchline;
using namespace touchline::cluster;
using namespace touchline::testing;

namespace {

using node_sets = std::vector<std::vector<uint32_t>>;

node_sets sets_of(const ClusterMap& map) {
  node_sets out;
  for (const auto& x : map.placement())
    out.emplace_back(x.node().begin(), x.node().end());
  return out;
}

std::string zone_key(const ClusterMap& map, uint32_t id) {
  const auto& zone = find_node(map, id)->zone();
  return zone.empty() ? std::to_string(id) : zone;
}

std::set<std::string> leading_zones(const ClusterMap& map) {
  std::set<std::string> out;
  for (const auto& x : map.placement())
    out.insert(zone_key(map, x.node(0)));
  return out;
}

/// How many more replicas, or leaders, the busiest node has than the idlest, in one zone or in all.
int imbalance(const ClusterMap& map, bool of_leaders, const std::string& zone = {}) {
  std::vector<int> counts;
  for (const auto& node : map.node())
    if (node.state() == ACTIVE && (zone.empty() || node.zone() == zone))
      counts.push_back(static_cast<int>(std::ranges::count_if(map.placement(), [&](const auto& x) {
        return of_leaders ? x.node(0) == node.id() : std::ranges::count(x.node(), node.id()) > 0;
      })));
  return counts.empty() ? 0 : std::ranges::max(counts) - std::ranges::min(counts);
}

int count_moves(const node_sets& before, const node_sets& after) {
  int moves = 0;
  for (size_t i = 0; i < after.size(); ++i)
    for (const auto id : after[i])
      moves += std::ranges::count(before[i], id) == 0 ? 1 : 0;
  return moves;
}

/// The goals of a placement in their order; less is better.
using placement_score = std::tuple<int, int, int, int, int>;

placement_score score_of(const ClusterMap& map, const node_sets& before, const node_sets& sets) {
  placement_score out{0, 0, 0, 0, count_moves(before, sets)};
  auto& [draining, shared_zones, outside_leader_zone, load, moves] = out;
  std::map<uint32_t, int> replicas;
  for (const auto& nodes : sets) {
    std::map<std::string, int> in_zone;
    for (const auto id : nodes) {
      const auto is_active = find_node(map, id)->state() == ACTIVE;
      draining += is_active ? 0 : 1;
      shared_zones += in_zone[zone_key(map, id)]++;
      load += is_active ? replicas[id]++ : 0;
      outside_leader_zone += zone_key(map, id) == map.leader_zone() ? 0 : 1;
    }
  }
  return out;
}

node_sets all_subsets(const ClusterMap& map) {
  node_sets out;
  for (uint32_t bits = 0; bits < 1U << map.node_size(); ++bits) {
    if (std::popcount(bits) != map.placement(0).node_size())
      continue;
    auto& nodes = out.emplace_back();
    for (int i = 0; i < map.node_size(); ++i)
      if ((bits >> i & 1U) != 0)
        nodes.push_back(map.node(i).id());
  }
  return out;
}

/// Of every possible placement of three partitions.
placement_score best_score(const ClusterMap& map, const node_sets& before) {
  const auto subsets = all_subsets(map);
  auto best = score_of(map, before, node_sets(3, subsets.front()));
  for (const auto& first : subsets)
    for (const auto& second : subsets)
      for (const auto& third : subsets)
        best = std::min(best, score_of(map, before, {first, second, third}));
  return best;
}

/// Random clusters, and random changes to them.
class topologies {
public:
  uint32_t between(uint32_t low, uint32_t high) {
    return low + static_cast<uint32_t>(random_() % (high - low + 1));
  }

  /// Node 1 is always in zone a.
  std::string zones(uint32_t nodes) {
    std::string out = "a";
    for (const auto kinds = between(2, letters.size()); out.size() < nodes;)
      out += letters[between(0, kinds - 1)];
    return out;
  }

  /// A node other than the first joins, changes its zone, is drained, returns or is removed.
  ClusterMap change(const ClusterMap& map, uint32_t most_nodes) {
    auto node = zoned_node(between(2, most_nodes), zones(2).back(), map.leader_zone());
    if (const auto* known = find_node(map, node.id()); !known)
      node.set_incarnation(static_cast<uint32_t>(map.version()) + 1);
    else if (const auto kind = between(0, 3); kind == 3)
      node.set_incarnation(known->incarnation());
    else
      return after_change(map, node.id(), static_cast<ChangeNode::Wish>(kind));
    return joined(map, node);
  }

private:
  static constexpr std::string_view letters = "abc-d";
  // NOLINTNEXTLINE(bugprone-random-generator-seed): the same cases in each run
  std::mt19937 random_{std::mt19937::default_seed};
};

/// No replica shares its zone with more than necessary.
bool is_spread(const ClusterMap& map, const std::vector<uint32_t>& nodes) {
  std::map<std::string, int> in_zone;
  int most = 0;
  for (const auto id : nodes)
    most = std::max(most, ++in_zone[zone_key(map, id)]);
  return std::ranges::none_of(map.node(), [&](const Node& x) {
    return x.state() == ACTIVE && std::ranges::count(nodes, x.id()) == 0
           && in_zone[zone_key(map, x.id())] + 1 < most;
  });
}

void check_placement(const ClusterMap& map) {
  auto again = map;
  place(again);
  BOOST_TEST((sets_of(again) == sets_of(map)), "placing again changes nothing");
  const auto wanted = std::min<size_t>(map.replicas(), static_cast<size_t>(map.node_size()));
  for (const auto& nodes : sets_of(map)) {
    BOOST_TEST(std::set<uint32_t>(nodes.begin(), nodes.end()).size() == wanted);
    BOOST_TEST(is_spread(map, nodes));
    BOOST_TEST(find_node(map, nodes.front())->state() == ACTIVE);
  }
  for (const auto* zone : {"a", "b", "c", "d"})
    BOOST_TEST(imbalance(map, false, zone) <= 1);
  BOOST_TEST(imbalance(map, true, map.leader_zone()) <= 1);
  if (!map.leader_zone().empty())
    BOOST_TEST((leading_zones(map) == std::set{map.leader_zone()}));
}

} // namespace

BOOST_AUTO_TEST_CASE(small_placements_are_as_good_as_an_exhaustive_search_finds) {
  topologies random;
  for (int round = 0; round < 30; ++round) {
    auto map = zoned_map(random.zones(random.between(3, 5)), random.between(1, 4), 3,
                         round % 2 == 0 ? "" : "a");
    for (int step = 0; step < 5; ++step) {
      const auto before = sets_of(map);
      map = random.change(map, 5);
      BOOST_TEST((score_of(map, before, sets_of(map)) == best_score(map, before)),
                 map.ShortDebugString());
    }
  }
}

BOOST_AUTO_TEST_CASE(random_clusters_are_spread_balanced_and_stable_through_every_change) {
  topologies random;
  for (int round = 0; round < 100; ++round) {
    auto map = zoned_map(random.zones(random.between(3, 12)), round % 3 == 0 ? 5 : 3,
                         random.between(24, 48), round % 4 == 0 ? "a" : "");
    for (int step = 0; step < 5; ++step) {
      BOOST_TEST_CONTEXT("round " << round << ", step " << step) {
        check_placement(map);
      }
      map = random.change(map, 12);
    }
  }
}

BOOST_AUTO_TEST_CASE(equal_zones_and_no_zones_balance_all_nodes) {
  for (const uint32_t partitions : {24U, 32U, 36U, 48U}) {
    std::vector<std::string> layouts{"abc", "aabbcc", "abcabcabc", "aaaabbbbcccc", "abcdabcd"};
    for (size_t nodes = 3; nodes <= 12; ++nodes)
      layouts.emplace_back(nodes, '-');
    for (const auto& zones : layouts) {
      const auto map = zoned_map(zones, 3, partitions);
      BOOST_TEST(imbalance(map, false) <= 1, zones << " with " << partitions);
      BOOST_TEST(imbalance(map, true) <= 1, zones << " with " << partitions);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_new_node_takes_only_its_share_and_a_renamed_zone_moves_nothing) {
  const auto map = zoned_map("aabbcc", 3, 24);
  BOOST_TEST(count_moves(sets_of(map), sets_of(joined(map, zoned_node(7, 'a')))) == 8);
  const auto halfway = joined(map, zoned_node(1, 'x'));
  BOOST_TEST((sets_of(halfway) == sets_of(map)));
  BOOST_TEST((sets_of(joined(halfway, zoned_node(2, 'x'))) == sets_of(map)));
}

BOOST_AUTO_TEST_CASE(the_first_node_to_name_a_zone_attracts_no_replicas) {
  const auto map = zoned_map("------", 3, 24);
  BOOST_TEST(count_moves(sets_of(map), sets_of(joined(map, zoned_node(1, 'a', "a")))) == 0);
}

BOOST_AUTO_TEST_CASE(the_leader_zone_changes_when_all_nodes_agree) {
  auto map = zoned_map("abc", 3, 6, "a");
  for (const auto* next : {"b", ""}) {
    const auto before = sets_of(map);
    map = joined(joined(map, zoned_node(1, 'a', next)), zoned_node(2, 'b', next));
    BOOST_TEST((sets_of(map) == before));
    map = joined(map, zoned_node(3, 'c', next));
    BOOST_TEST(map.leader_zone() == next);
    BOOST_TEST(leading_zones(map).size() == (map.leader_zone().empty() ? 3U : 1U));
  }
}

BOOST_AUTO_TEST_CASE(other_zones_lead_while_the_leader_zone_is_drained) {
  const auto drained = after_change(zoned_map("abc", 3, 6, "a"), 1, ChangeNode::DRAIN);
  BOOST_TEST((leading_zones(drained) == std::set<std::string>{"b", "c"}));
  const auto back = after_change(drained, 1, ChangeNode::UNDRAIN);
  BOOST_TEST((leading_zones(back) == std::set<std::string>{"a"}));
}

BOOST_AUTO_TEST_CASE(zones_are_ignored_while_an_older_node_could_be_the_controller) {
  constexpr std::string_view zones = "aaabc";
  const auto old_node = [](uint32_t id) {
    auto node = zoned_node(id, '-');
    node.set_version("0.2.0");
    return node;
  };
  auto map = newborn_map("trial", 3, 12, old_node(1), "key");
  for (uint32_t id = 2; id <= zones.size(); ++id)
    map = joined(map, old_node(id));
  const auto before = sets_of(map);
  for (uint32_t id = 1; id <= zones.size(); ++id) {
    map = joined(map, zoned_node(id, zones[id - 1], "a"));
    BOOST_TEST((sets_of(map) == before));
  }
  map = with_finished_upgrade(map, zoned_node(1, 'a')).value();
  BOOST_TEST(map.leader_zone() == "a");
  check_placement(map);
}
