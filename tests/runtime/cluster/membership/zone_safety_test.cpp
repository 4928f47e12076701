// The warning about zones, and the steps by which a partition's voters move between zones.
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/health/zone_risks.hpp"
#include "nodes/cluster/replicas/member_steps.hpp"
#include "tests/runtime/cluster/membership/zoned_map.hpp"

#include <set>

using namespace touchline;
using namespace touchline::cluster;
using namespace touchline::testing;

namespace {

using voter_lists = std::map<uint32_t, std::vector<uint32_t>>;

/// One line for each zone. Partitions that `voters` leaves out have those of the map.
std::string warnings(const ClusterMap& map, voter_lists voters = {},
                     const std::set<uint32_t>& down = {}) {
  uint32_t partition = 0;
  for (const auto& x : map.placement())
    voters.try_emplace(partition++, x.node().begin(), x.node().end());
  std::string out;
  for (const auto& x :
       find_zone_risks(map, voters, [&](uint32_t, uint32_t id) { return !down.contains(id); }))
    out.append(out.empty() ? "" : "\n").append(x.text);
  return out;
}

consensus::server_id server_on(uint32_t node) {
  return consensus::server_id_of(node, 1);
}

/// A group whose standbys catch up at once. The first of `voters` leads.
group_view group_in(const ClusterMap& map, const std::vector<uint32_t>& voters,
                    const std::vector<uint32_t>& wanted, const std::set<uint32_t>& down = {}) {
  group_view group;
  group.self = server_on(voters.front());
  for (const auto node : voters)
    group.members.push_back({server_on(node), consensus::server_role::voter});
  for (const auto node : wanted)
    group.wanted.push_back(server_on(node));
  group.is_connected = [down](auto id) { return !down.contains(consensus::node_of(id)); };
  group.catch_up_of = [](auto) { return consensus::catch_up_state::finished; };
  group.match_of = [](auto) { return uint64_t{0}; };
  group.layout = zones_in_use(map);
  return group;
}

/// The voters after each step that changes them.
std::string voter_steps(group_view group) {
  std::string out;
  for (auto step = next_member_step(group); step.move != member_move::none;
       step = next_member_step(group)) {
    if (step.move == member_move::hand_over) {
      group.self = successor_in(group, 0);
      continue;
    }
    const auto before = voter_nodes(std::exchange(group.members, step.members));
    if (const auto after = voter_nodes(group.members); after != before) {
      out += out.empty() ? "" : " ";
      for (const auto node : after)
        out += std::to_string(node);
    }
  }
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(there_is_no_warning_with_enough_zones_or_without_any) {
  for (const auto* zones : {"aabbcc", "aaaabc", "aab-", "---", "-"})
    BOOST_TEST(warnings(zoned_map(zones, 3, 12)) == "");
  BOOST_TEST(warnings(zoned_map("aabbc", 5, 12)) == "");
}

BOOST_AUTO_TEST_CASE(the_warning_says_what_the_cluster_lacks) {
  BOOST_TEST(warnings(zoned_map("aab", 3, 4))
             == "the loss of zone a would stop all partitions; add nodes so that at least three "
                "zones have an active node");
  BOOST_TEST(warnings(zoned_map("aabb", 3, 4)).find("\nthe loss of zone b would stop partitions ")
             != std::string::npos);
  BOOST_TEST(warnings(zoned_map("aaabc", 5, 4))
             == "the loss of zone a would stop all partitions; add a node in a new zone");
  BOOST_TEST(warnings(zoned_map("a", 1, 4)).find("has only 1 replica,") != std::string::npos);
  auto upgrading = zoned_map("aabc", 3, 4);
  upgrading.set_revision(first_revision);
  BOOST_TEST(warnings(upgrading, {{1, {1, 2, 3}}}).find("upgrade finish") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(the_warning_is_about_the_voters_and_not_the_plan) {
  BOOST_TEST(warnings(zoned_map("aabbcc", 3, 4), {{1, {1, 2, 3}}, {3, {1, 2, 3, 5}}})
             == "the loss of zone a would stop partitions 1 and 3; wait until their replicas have "
                "moved");
}

BOOST_AUTO_TEST_CASE(nodes_that_are_down_do_not_count) {
  const auto map = zoned_map("abc", 3, 4);
  BOOST_TEST(warnings(map, {}, {3})
             == "the loss of zone a would stop all partitions; bring back or remove node 3\n"
                "the loss of zone b would stop all partitions; bring back or remove node 3");
  BOOST_TEST(warnings(map, {}, {2, 3}) == "", "they have stopped already");
}

BOOST_AUTO_TEST_CASE(a_leader_zone_without_effect_is_reported) {
  const auto map = joined(zoned_map("abc", 3, 4, "a"), zoned_node(2, 'b'));
  BOOST_TEST(leader_zone_problem(map, 1) == "");
  BOOST_TEST(leader_zone_problem(map, 2).starts_with(
    "node 2 has no leader-zone, but the cluster keeps leader-zone \"a\" until all nodes agree"));
  BOOST_TEST(leader_zone_problem(after_change(map, 1, ChangeNode::DRAIN), 3)
             == "the leader zone a has no active node; add one, or change leader-zone");
}

BOOST_AUTO_TEST_CASE(a_replaced_voter_leaves_its_zone_before_the_next_one_joins) {
  const auto map = zoned_map("aabbcc", 3, 1);
  BOOST_TEST(voter_steps(group_in(map, {1, 3, 5}, {4, 2, 6})) == "1345 145 1245 245 2456 246");
  BOOST_TEST(voter_steps(group_in(map, {1, 3, 5}, {2, 4, 5}, {4})) == "1235 235");
  BOOST_TEST(voter_steps(group_in(map, {1, 3, 5}, {1, 4, 6}, {5})) == "1345 134 1346 146",
             "a voter that is down leaves first");
}

BOOST_AUTO_TEST_CASE(another_voter_of_the_leader_zone_stands_in_for_the_preferred_leader) {
  const auto map = zoned_map("aabbc", 5, 1, "a");
  const auto preferred = [&map](const std::set<uint32_t>& down) {
    return consensus::node_of(
      preferred_leader(group_in(map, {5, 1, 2, 3, 4}, {2, 3, 4, 5, 1}, down)));
  };
  BOOST_TEST(preferred({}) == 2U);
  BOOST_TEST(preferred({2}) == 1U);
  BOOST_TEST(preferred({1, 2}) == 2U);
}
