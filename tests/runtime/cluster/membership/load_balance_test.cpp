// Which leaders and replicas move by load, and when. load_moves_test.mjs has whole nodes.
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/balance/load_moves.hpp"
#include "nodes/cluster/balance/load_planner.hpp"
#include "nodes/cluster/membership/leader_pins.hpp"
#include "tests/runtime/cluster/membership/zoned_map.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <random>
#include <ranges>
#include <set>

using namespace touchline;
using namespace touchline::cluster;
using namespace touchline::testing;

namespace {

constexpr uint32_t balance_threshold = 200;
constexpr int64_t one_minute_s = 60;
constexpr int64_t one_hour_s = 3'600;
constexpr double hot_load = 2'000;

/// Nodes that report once a second and follow the map at once, and their controller.
class reporting_cluster {
public:
  explicit reporting_cluster(std::string_view zones, uint32_t replicas = 3,
                             uint32_t partitions = 12, const std::string& leader_zone = {})
    : load(partitions),
      records(partitions),
      random{partitions} {
    auto first = zoned_map(zones, replicas, partitions, leader_zone);
    first.set_runtime_revision(current_runtime_revision);
    take(std::move(first));
  }

  void take(ClusterMap next) {
    map = std::move(next);
    history_.note_map(map, now_ms_, now_ms_);
  }

  void run(int64_t seconds) {
    for (int64_t i = 0; i < seconds; ++i) {
      now_ms_ += 1'000;
      auto reports = states;
      for (uint32_t partition = 0; partition < load.size(); ++partition)
        *reports[leader_of(partition)].add_partition() = next_total(partition);
      for (const auto& node : map.node())
        if (!silent.contains(node.id()))
          history_.hear(node.id(), reports[node.id()]);
      if (history_.advance(now_ms_))
        decide();
    }
  }

  void pin(uint32_t partition, uint32_t node) {
    PinPartition x;
    x.set_partition(partition);
    x.set_node(node);
    take(with_pin(map, x, [](const Node&) { return true; }).value());
  }

  std::vector<uint32_t> nodes_of(uint32_t partition) const { return holders(map, partition); }

  uint32_t leader_of(uint32_t partition) const {
    const auto& nodes = map.placement(static_cast<int>(partition)).node();
    const auto first = std::ranges::find_if(nodes, [this](auto x) { return !silent.contains(x); });
    return first == nodes.end() ? 0 : *first;
  }

  std::vector<uint32_t> led_by(uint32_t node) const {
    std::vector<uint32_t> out;
    for (uint32_t i = 0; i < load.size(); ++i)
      if (leader_of(i) == node)
        out.push_back(i);
    return out;
  }

  /// Makes two partitions of a node hot, and returns them.
  std::pair<uint32_t, uint32_t> heat_two(uint32_t node = 1, double each = hot_load) {
    const auto led = led_by(node);
    load[led.at(0)] = load[led.at(1)] = each;
    return {led[0], led[1]};
  }

  double busiest_load() const {
    std::map<uint32_t, double> by_node;
    for (uint32_t i = 0; i < load.size(); ++i)
      by_node[leader_of(i)] += load[i];
    return std::ranges::max(by_node | std::views::values);
  }

  void restart_controller(int64_t clock_error_ms) {
    history_ = {};
    history_.note_map(map, now_ms_, now_ms_ + clock_error_ms);
  }

  std::set<uint32_t> resting() const { return history_.resting(now_ms_); }

  void restart_node(uint32_t node) { totals_.erase(node); }

  ClusterMap map;
  /// The mean rates of the partitions.
  std::vector<double> load;
  std::vector<double> records;
  std::set<uint32_t> silent;
  std::set<uint32_t> unsettled;
  /// What each node reports apart from its partitions.
  std::map<uint32_t, LoadReport> states;
  /// The seconds at which each partition has moved.
  std::map<uint32_t, std::vector<int64_t>> moves;
  size_t copies = 0;
  std::mt19937 random;

private:
  /// Up to half more or less than the mean.
  uint64_t draw(double mean) {
    return static_cast<uint64_t>(mean * static_cast<double>(500 + random() % 1'001) / 1'000);
  }

  const PartitionLoad& next_total(uint32_t partition) {
    auto& total = totals_[leader_of(partition)][partition];
    total.set_partition(partition);
    total.set_load(total.load() + draw(load[partition]));
    total.set_records(total.records() + draw(records[partition]));
    total.set_is_settled(!unsettled.contains(partition));
    return total;
  }

  void decide() {
    auto next = with_load_moves(
      map, {history_.samples(), history_.resting(now_ms_), balance_threshold, now_ms_});
    if (!next)
      return;
    BOOST_TEST_REQUIRE(next->version() == map.version() + 1);
    size_t moved = 0;
    const auto copies_before = copies;
    for (uint32_t i = 0; i < load.size(); ++i) {
      const auto* move = load_move_of(*next, i);
      const auto is_new = move && move->map_version() == next->version();
      BOOST_TEST_REQUIRE(is_new == (holders(*next, i) != nodes_of(i)));
      if (!move || !is_new)
        continue;
      BOOST_TEST_REQUIRE((spread_of(*next, i) == spread_of(map, i)));
      const auto is_copied = !std::ranges::is_permutation(holders(*next, i), nodes_of(i));
      BOOST_TEST_REQUIRE(is_copied == (move->replaced() != 0));
      copies += is_copied ? 1 : 0;
      moves[i].push_back(now_ms_ / 1'000);
      ++moved;
    }
    BOOST_TEST_REQUIRE(moved <= max_load_moves);
    BOOST_TEST_REQUIRE(copies <= copies_before + 1);
    take(std::move(*next));
  }

  load_history history_;
  std::map<uint32_t, std::map<uint32_t, PartitionLoad>> totals_;
  int64_t now_ms_ = 0;
};

/// A cluster whose node 1 had two hot partitions a minute ago.
reporting_cluster balanced_cluster(std::string_view zones = "---") {
  reporting_cluster cluster{zones};
  cluster.heat_two();
  cluster.run(one_minute_s);
  BOOST_TEST_REQUIRE(cluster.moves.size() == 1U);
  return cluster;
}

} // namespace

BOOST_AUTO_TEST_CASE(two_hot_partitions_are_separated_within_a_minute_and_stay_so) {
  for (const auto* zones : {"--", "---", "-----", "abc", "aabbc"})
    for (const auto replicas : {1U, 3U})
      for (int64_t idle_s = 30; idle_s < 40; idle_s += 3)
        BOOST_TEST_CONTEXT(zones << ", " << replicas << " replicas, idle for " << idle_s) {
          reporting_cluster cluster{zones, replicas};
          std::ranges::fill(cluster.load, 100);
          cluster.run(idle_s);
          const auto [one, other] = cluster.heat_two();
          cluster.run(45);
          BOOST_TEST(cluster.leader_of(one) != cluster.leader_of(other));
          const auto moves = cluster.moves;
          cluster.run(15 * one_minute_s);
          BOOST_TEST((cluster.moves == moves));
        }
}

BOOST_AUTO_TEST_CASE(a_move_records_its_reason) {
  const auto cluster = balanced_cluster();
  const auto partition = cluster.moves.begin()->first;
  auto move = *load_move_of(cluster.map, partition);
  BOOST_TEST(move.time_ms() == 30'000);
  BOOST_TEST(move.to() == cluster.leader_of(partition));
  const auto close = boost::test_tools::tolerance(0.2);
  BOOST_TEST(static_cast<double>(move.from_load()) == 2 * hot_load, close);
  BOOST_TEST(static_cast<double>(move.partition_load()) == hot_load, close);
  move.set_to(2);
  move.set_from_load(4'100);
  move.set_partition_load(1'900);
  BOOST_TEST(move_text(3, move) == "the leader of partition 3 moved from node 1 to node 2");
  BOOST_TEST(reason_text(move)
             == "node 1 had a load of 4100, with 1900 from this partition, and node 2 had 0");
}

BOOST_AUTO_TEST_CASE(an_even_load_causes_no_move_in_an_hour) {
  for (const auto* zones : {"--", "---", "----", "-----", "-------", "---------", "aabbc", "aab"})
    for (const auto partitions : {6U, 12U, 48U})
      BOOST_TEST_CONTEXT(zones << ", " << partitions << " partitions") {
        reporting_cluster cluster{zones, 3, partitions};
        std::ranges::fill(cluster.load, hot_load);
        std::ranges::fill(cluster.records, hot_load);
        cluster.run(one_hour_s);
        BOOST_TEST(cluster.moves.empty());
      }
}

BOOST_AUTO_TEST_CASE(a_light_load_a_burst_and_a_single_hot_partition_move_nothing) {
  reporting_cluster light{"---"};
  light.heat_two(1, 0.4 * balance_threshold);
  light.run(one_hour_s);
  BOOST_TEST(light.moves.empty());

  reporting_cluster bursts{"---"};
  for (int i = 0; i < 50; ++i) {
    std::ranges::fill(bursts.load, hot_load);
    bursts.run(32);
    bursts.heat_two(1, 50 * hot_load);
    bursts.run(11);
  }
  BOOST_TEST(bursts.moves.empty());

  reporting_cluster single{"---"};
  std::ranges::fill(single.load, 50);
  single.load[0] = hot_load;
  single.run(one_hour_s);
  BOOST_TEST(single.moves.empty());
}

BOOST_AUTO_TEST_CASE(many_warm_partitions_move_together) {
  reporting_cluster cluster{"---", 3, 48};
  for (const auto partition : cluster.led_by(1))
    cluster.load[partition] = 100;
  cluster.run(35);
  BOOST_TEST(cluster.moves.size() == max_load_moves);
  for (const auto& [partition, times] : cluster.moves)
    BOOST_TEST(load_move_of(cluster.map, partition)->from_load() > 1'400U);
  cluster.run(5 * one_minute_s);
  BOOST_TEST(cluster.busiest_load() <= 700);
}

BOOST_AUTO_TEST_CASE(a_plan_that_needs_several_changes_of_the_map_is_begun) {
  reporting_cluster copying{"aabbcc", 3, 12, "a"};
  reporting_cluster large{"--", 3, 256};
  for (auto* cluster : {&copying, &large}) {
    for (const auto partition : cluster->led_by(1))
      cluster->load[partition] = hot_load;
    const auto before = cluster->busiest_load();
    cluster->run(5 * one_minute_s);
    BOOST_TEST(cluster->busiest_load() < 0.7 * before);
  }
}

BOOST_AUTO_TEST_CASE(a_replica_is_copied_if_the_followers_are_too_busy_to_lead) {
  reporting_cluster cluster{"----", 3, 5};
  const std::vector<std::vector<uint32_t>> placements{
    {1, 2, 3}, {1, 3, 2}, {2, 3, 4}, {3, 4, 2}, {4, 2, 3}};
  for (auto [to, nodes] : std::views::zip(*cluster.map.mutable_placement(), placements))
    to.mutable_node()->Assign(nodes.begin(), nodes.end());
  cluster.load = {hot_load, hot_load, 1'300, 1'300, 900};
  cluster.run(5 * one_minute_s);
  BOOST_TEST(cluster.leader_of(0) + cluster.leader_of(1) == 1U + 4U);
}

BOOST_AUTO_TEST_CASE(leaders_that_stand_in_are_separated_too_but_not_during_a_short_restart) {
  reporting_cluster cluster{"---"};
  const auto own = cluster.led_by(1);
  for (const auto partition : own) {
    auto& nodes = *cluster.map.mutable_placement(static_cast<int>(partition))->mutable_node();
    std::ranges::sort(nodes);
    cluster.load[partition] = hot_load;
  }
  cluster.states[2].set_is_unfit(true);
  cluster.states[3].set_is_unfit(true);
  cluster.run(one_minute_s);
  cluster.states[3].set_is_unfit(false);
  cluster.run(15);
  cluster.silent.insert(1);
  cluster.run(20);
  BOOST_TEST(cluster.moves.empty());
  cluster.run(one_minute_s);
  BOOST_TEST(cluster.busiest_load() == 2 * hot_load);

  reporting_cluster zone_down{"abc", 3, 12, "a"};
  zone_down.silent.insert(1);
  std::ranges::fill(zone_down.load, hot_load);
  zone_down.run(10 * one_minute_s);
  BOOST_TEST(zone_down.moves.empty());
}

BOOST_AUTO_TEST_CASE(a_rest_continues_after_a_restart_and_no_clock_extends_it) {
  auto cluster = balanced_cluster();
  cluster.run(5 * one_minute_s);
  cluster.restart_controller(0);
  BOOST_TEST(cluster.resting().size() == 1U);
  cluster.run(5 * one_minute_s);
  BOOST_TEST(cluster.resting().empty());
  cluster.restart_controller(0);
  BOOST_TEST(cluster.resting().empty());
  cluster.restart_controller(-1'000 * one_hour_s);
  cluster.run(10 * one_minute_s);
  BOOST_TEST(cluster.resting().empty());
}

BOOST_AUTO_TEST_CASE(a_load_that_chases_the_leaders_moves_each_once_in_ten_minutes) {
  reporting_cluster cluster{"---"};
  for (int minute = 0; minute < 60; ++minute) {
    std::ranges::fill(cluster.load, 0);
    cluster.heat_two(std::ranges::max({1U, 2U, 3U}, {},
                                      [&](uint32_t node) { return cluster.led_by(node).size(); }));
    cluster.run(one_minute_s);
  }
  size_t repeats = 0;
  for (const auto& [partition, times] : cluster.moves)
    for (const auto [earlier, later] : times | std::views::pairwise) {
      BOOST_TEST(later - earlier >= 10 * one_minute_s);
      ++repeats;
    }
  BOOST_TEST(repeats > 0U);
}

BOOST_AUTO_TEST_CASE(any_steady_load_comes_to_rest_without_a_busier_node) {
  const std::vector<std::pair<std::string, std::string>> layouts{
    {"---", ""}, {"------", ""}, {"aabbcc", ""}, {"aabbcc", "a"}, {"aaabb", "a"}, {"ab-c-", ""}};
  size_t copies = 0;
  for (uint32_t seed = 0; seed < 24; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      const auto& [zones, leader_zone] = layouts[seed % layouts.size()];
      reporting_cluster cluster{zones, 3, 12, leader_zone};
      cluster.random.seed(seed);
      for (uint32_t i = 0; i < 12; ++i) {
        cluster.load[i] = cluster.random() % 3 == 0 ? hot_load + cluster.random() % 8'000 : 100;
        cluster.records[i] = cluster.random() % 2 == 0 ? cluster.load[i] : 0;
      }
      const auto before = cluster.busiest_load();
      cluster.run(one_hour_s);
      BOOST_TEST(cluster.busiest_load() <= before);
      for (const auto& [partition, times] : cluster.moves) {
        BOOST_TEST(times.size() <= 3U);
        if (!leader_zone.empty())
          BOOST_TEST(find_node(cluster.map, cluster.leader_of(partition))->zone() == leader_zone);
      }
      copies += cluster.copies;
    }
  BOOST_TEST(copies > 0U);
}

BOOST_AUTO_TEST_CASE(a_leader_stays_in_the_leader_zone_and_takes_its_replica_along) {
  reporting_cluster cluster{"aabbcc", 3, 12, "a"};
  const auto [one, other] = cluster.heat_two();
  cluster.run(one_minute_s);
  BOOST_TEST(cluster.leader_of(one) + cluster.leader_of(other) == 3U);
  BOOST_TEST(load_move_of(cluster.map, cluster.moves.begin()->first)->replaced() == 1U);

  reporting_cluster alone{"abc", 3, 12, "a"};
  alone.heat_two();
  alone.run(one_hour_s);
  BOOST_TEST(alone.moves.empty());
}

BOOST_AUTO_TEST_CASE(a_follower_of_two_busy_partitions_gives_one_away_within_its_zone) {
  const auto heated = [](double records) {
    reporting_cluster cluster{"aabbcc"};
    for (uint32_t i = 0, found = 0; found < 2; ++i)
      if (std::ranges::contains(cluster.nodes_of(i), 3U) && cluster.leader_of(i) != 3) {
        cluster.records[i] = records;
        ++found;
      }
    return cluster;
  };
  auto cluster = heated(hot_load);
  cluster.run(one_hour_s);
  std::map<uint32_t, int> busy_replicas;
  for (uint32_t i = 0; i < 12; ++i)
    for (const auto node : cluster.nodes_of(i))
      busy_replicas[node] += cluster.records[i] > 0 ? 1 : 0;
  BOOST_TEST(busy_replicas[3] == 1);
  BOOST_TEST(busy_replicas[4] == 1);

  auto too_light = heated(2.0 * balance_threshold);
  too_light.run(one_hour_s);
  BOOST_TEST(too_light.moves.empty());
}

BOOST_AUTO_TEST_CASE(a_pinned_partition_stays_but_its_load_counts) {
  reporting_cluster cluster{"-----"};
  const auto [one, other] = cluster.heat_two();
  cluster.records = cluster.load;
  cluster.pin(one, 1);
  cluster.pin(other, 1);
  cluster.run(one_hour_s);
  BOOST_TEST(cluster.moves.empty());
  cluster.pin(other, 0);
  cluster.run(one_minute_s);
  BOOST_TEST(cluster.leader_of(one) == 1U);
  BOOST_TEST(cluster.leader_of(other) != 1U);
  BOOST_TEST(!cluster.moves.contains(one));
}

BOOST_AUTO_TEST_CASE(a_node_in_trouble_gets_no_work) {
  const std::vector<std::function<void(reporting_cluster&, uint32_t)>> troubles{
    [](auto& x, uint32_t node) { x.silent.insert(node); },
    [](auto& x, uint32_t node) { x.states[node].set_is_unfit(true); },
    [](auto& x, uint32_t node) { x.states[1].add_behind(node); },
    [](auto& x, uint32_t node) { x.take(after_change(x.map, node, ChangeNode::DRAIN)); }};
  for (const auto& trouble : troubles)
    for (const auto node : {2U, 3U}) {
      reporting_cluster cluster{"---"};
      trouble(cluster, node);
      const auto [one, other] = cluster.heat_two();
      cluster.run(one_minute_s);
      BOOST_TEST(cluster.leader_of(one) + cluster.leader_of(other) == 1 + (5 - node));
    }
}

BOOST_AUTO_TEST_CASE(no_replica_is_copied_to_a_full_disk_or_while_the_cluster_is_being_repaired) {
  const std::vector<std::function<void(reporting_cluster&)>> obstacles{
    [](auto& x) { x.states[2].set_lacks_space(true), x.states[3].set_lacks_space(true); },
    [](auto& x) { x.states[2].set_is_unfit(true); },
    [](auto& x) { x.unsettled.insert(x.led_by(3).front()); }};
  for (const auto& obstacle : obstacles) {
    reporting_cluster cluster{"---", 1};
    cluster.heat_two();
    obstacle(cluster);
    cluster.run(one_hour_s);
    BOOST_TEST(cluster.moves.empty());
    cluster.states.clear();
    cluster.unsettled.clear();
    cluster.run(one_minute_s);
    BOOST_TEST(cluster.copies == 1U);
  }
}

BOOST_AUTO_TEST_CASE(nothing_moves_while_a_load_is_unknown_or_an_upgrade_is_unfinished) {
  reporting_cluster leaderless{"---", 2};
  leaderless.heat_two();
  auto more = leaderless.map;
  more.mutable_placement(static_cast<int>(leaderless.led_by(3).front()))
    ->mutable_node()
    ->Truncate(1);
  leaderless.take(more);
  leaderless.silent.insert(3);
  leaderless.run(one_hour_s);
  BOOST_TEST(leaderless.moves.empty());

  reporting_cluster upgrading{"---"};
  upgrading.heat_two();
  upgrading.map.set_revision(touchline_0_4);
  upgrading.map.set_runtime_revision(touchline_0_4);
  upgrading.run(one_hour_s);
  BOOST_TEST(upgrading.moves.empty());
}

BOOST_AUTO_TEST_CASE(the_totals_of_a_restarted_node_are_not_taken_for_load) {
  reporting_cluster cluster{"---"};
  std::ranges::fill(cluster.load, hot_load);
  for (int i = 0; i < 100; ++i) {
    cluster.run(10);
    cluster.restart_node(2);
  }
  BOOST_TEST(cluster.moves.empty());
}

BOOST_AUTO_TEST_CASE(moves_last_until_the_nodes_with_partitions_change) {
  auto cluster = balanced_cluster("----");
  const auto moved = cluster.moves.begin()->first;
  const auto placed = cluster.nodes_of(moved);
  auto emptied = zoned_node(2, '-');
  emptied.set_incarnation(2);
  cluster.take(with_node(cluster.map, emptied, true).value());
  auto gateway = zoned_node(9, '-');
  gateway.set_hosts(false);
  cluster.take(joined(cluster.map, gateway));
  cluster.take(after_change(cluster.map, 9, ChangeNode::REMOVE));
  const auto another = cluster.led_by(3).back();
  cluster.pin(another, 4);
  cluster.pin(another, 0);
  BOOST_TEST(cluster.leader_of(another) == 3U);
  BOOST_TEST(cluster.nodes_of(moved) == placed);
  BOOST_TEST(has_load_moves(cluster.map));

  for (const auto& changed : {joined(cluster.map, zoned_node(5, '-')),
                              after_change(cluster.map, placed.front(), ChangeNode::DRAIN),
                              joined(cluster.map, zoned_node(1, 'a'))})
    BOOST_TEST(!has_load_moves(changed));
  cluster.pin(moved, 1);
  BOOST_TEST(!has_load_moves(cluster.map));
}
