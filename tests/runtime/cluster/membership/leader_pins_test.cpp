// Pins in the cluster map, and whom a pinned group prefers as its leader.
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/membership/leader_pins.hpp"
#include "nodes/cluster/replicas/member_steps.hpp"
#include "tests/runtime/cluster/membership/zoned_map.hpp"

#include <algorithm>
#include <map>
#include <random>
#include <set>

using namespace touchline;
using namespace touchline::cluster;
using namespace touchline::testing;

namespace {

constexpr uint32_t pinned_partitions = 12;

ClusterMap pinnable_map(std::string_view zones, uint32_t replicas,
                        const std::string& leader_zone = {}) {
  auto map = zoned_map(zones, replicas, pinned_partitions, leader_zone);
  map.set_runtime_revision(current_runtime_revision);
  return map;
}

tl::expected<ClusterMap, refusal> try_pin(const ClusterMap& map, uint32_t partition, uint32_t node,
                                          uint32_t down = 0) {
  PinPartition pin;
  pin.set_partition(partition);
  pin.set_node(node);
  return with_pin(map, pin, [down](const Node& x) { return x.id() != down; });
}

/// Nodes 1, 2 and 3 vote, and the partition is pinned to node 1.
uint32_t preferred_by(uint32_t leader, pin_obstacles obstacles, zone_layout layout = {}) {
  group_view group;
  group.self = consensus::server_id_of(leader, 1);
  for (const auto node : {1U, 2U, 3U}) {
    group.wanted.push_back(consensus::server_id_of(node, 1));
    group.members.push_back({group.wanted.back(), consensus::server_role::voter});
  }
  group.is_connected = [](auto) { return true; };
  group.layout = std::move(layout);
  group.pin = {1, std::move(obstacles)};
  return consensus::node_of(preferred_leader(group));
}

} // namespace

BOOST_AUTO_TEST_CASE(any_node_can_be_pinned_without_moving_other_partitions_or_risking_a_zone) {
  const auto seed = std::random_device{}();
  BOOST_TEST_INFO_SCOPE("seed " << seed);
  std::mt19937 random{seed};
  for (const std::string zones : {"---", "-----", "aabbcc", "aaabb", "aaaabc", "abcd-", "ab-----"})
    for (const auto replicas : {1U, 2U, 3U, 5U}) {
      auto map = pinnable_map(zones, replicas, random() % 2 == 0 ? "a" : "");
      for (uint32_t round = 0; round < 2 * pinned_partitions; ++round) {
        const auto partition = static_cast<uint32_t>(random() % pinned_partitions);
        const auto node = static_cast<uint32_t>(1 + random() % zones.size());
        const auto before = std::exchange(map, try_pin(map, partition, node).value());
        BOOST_TEST_REQUIRE(holders(map, partition).front() == node);
        BOOST_TEST_REQUIRE((spread_of(map, partition) == spread_of(before, partition)));
        for (uint32_t i = 0; i < pinned_partitions; ++i)
          BOOST_TEST_REQUIRE((i == partition || holders(map, i) == holders(before, i)));
      }
      const auto grown = joined(map, zoned_node(static_cast<uint32_t>(zones.size() + 1), zones[0]));
      auto again = grown;
      place(again);
      for (uint32_t i = 0; i < pinned_partitions; ++i) {
        BOOST_TEST_REQUIRE(holders(again, i) == holders(grown, i));
        if (const auto node = pinned_node(map, i); node != 0)
          BOOST_TEST_REQUIRE(holders(grown, i).front() == node);
      }
    }
}

BOOST_AUTO_TEST_CASE(cancelling_a_pin_restores_the_automatic_leader) {
  const auto map = pinnable_map("---", 3);
  const auto pinned = try_pin(map, 5, holders(map, 5).back()).value();
  BOOST_TEST(try_pin(pinned, 5, holders(map, 5).back())->version() == pinned.version());
  const auto cancelled = try_pin(pinned, 5, 0).value();
  BOOST_TEST(pinned_node(cancelled, 5) == 0U);
  for (uint32_t i = 0; i < pinned_partitions; ++i)
    BOOST_TEST(holders(cancelled, i) == holders(map, i));
}

BOOST_AUTO_TEST_CASE(a_pin_waits_during_a_drain_or_resize_and_ends_with_its_node) {
  for (const auto* zones : {"-----", "aabbc"}) {
    const auto map = try_pin(pinnable_map(zones, 3), 5, 5).value();
    for (const auto& drained :
         {after_change(map, 5, ChangeNode::DRAIN), with_max_node(map, 4).value()}) {
      BOOST_TEST(pinned_node(drained, 5) == 5U);
      BOOST_TEST(std::ranges::count(holders(drained, 5), 5U) == 0);
      BOOST_TEST(holders(after_change(drained, 5, ChangeNode::UNDRAIN), 5).front() == 5U);
      BOOST_TEST(pinned_node(after_change(drained, 5, ChangeNode::REMOVE), 5) == 0U);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_pin_needs_a_node_that_can_lead_and_a_finished_upgrade) {
  auto gateway = zoned_node(4, '-');
  gateway.set_hosts(false);
  const auto map = after_change(joined(pinnable_map("---", 3), gateway), 3, ChangeNode::DRAIN);
  const auto code_of = [](const auto& x) { return x ? OK : x.error().code; };
  BOOST_TEST(code_of(try_pin(map, 0, 2)) == OK);
  BOOST_TEST(code_of(try_pin(map, pinned_partitions, 2)) == NOT_FOUND);
  BOOST_TEST(code_of(try_pin(map, 0, 9)) == NOT_FOUND);
  BOOST_TEST(code_of(try_pin(map, 0, 2, 2)) == CONFLICT);
  BOOST_TEST(code_of(try_pin(map, 0, 3)) == CONFLICT);
  BOOST_TEST(code_of(try_pin(map, 0, 4)) == CONFLICT);
  BOOST_TEST(code_of(try_pin(pinnable_map("-", 3), 0, 1)) == CONFLICT);
  auto upgrading = map;
  upgrading.set_revision(first_revision_with({first_revision, touchline_0_4}));
  upgrading.set_runtime_revision(0);
  BOOST_TEST(code_of(try_pin(upgrading, 0, 2)) == UNSUPPORTED);
}

BOOST_AUTO_TEST_CASE(a_yielding_pin_has_one_stand_in_and_leadership_does_not_go_round) {
  BOOST_TEST(preferred_by(2, {}) == 1U);
  const pin_obstacles one_link{{1, PIN_BROKEN_LINK}, {2, PIN_BROKEN_LINK}};
  auto all_links = one_link;
  all_links[3] = PIN_BROKEN_LINK;
  const zone_layout zones{{{1, "a"}, {2, "b"}, {3, "c"}}, "c"};
  for (const auto leader : {1U, 2U, 3U}) {
    BOOST_TEST(preferred_by(leader, one_link) == 3U);
    BOOST_TEST(preferred_by(leader, all_links) == leader);
    BOOST_TEST(preferred_by(leader, {}, zones) == 1U);
    BOOST_TEST(preferred_by(leader, {{1, PIN_LEAVING}}, zones) == 3U);
  }
  BOOST_TEST(preferred_by(3, {{1, PIN_UNREACHABLE}}) == 3U);
}
