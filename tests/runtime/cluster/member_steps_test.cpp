// How a group gets the members that the cluster wants, without a replica.
#include "nodes/cluster/replicas/member_steps.hpp"

#include <boost/test/unit_test.hpp>

#include <map>
#include <set>
#include <string>

using namespace touchline::cluster;
using namespace touchline::consensus;

namespace {

server_id on(uint32_t node) {
  return server_id_of(node, 1);
}

/// A group that node 1 leads.
struct small_group {
  std::vector<server> members;
  std::vector<server_id> wanted;
  std::set<server_id> away;
  std::map<server_id, catch_up_state> catching_up;
  std::map<server_id, uint64_t> match;

  group_view view() const {
    return {on(1),
            members,
            wanted,
            [this](server_id id) { return !away.contains(id); },
            [this](server_id id) {
              auto at = catching_up.find(id);
              return at == catching_up.end() ? catch_up_state::none : at->second;
            },
            [this](server_id id) {
              auto at = match.find(id);
              return at == match.end() ? 0 : at->second;
            }};
  }

  /// The next move, and with a change the members after it: "1 2 3-", where 3 is a standby.
  std::string next() const {
    auto step = next_member_step(view());
    switch (step.move) {
      case member_move::none:
        return "none";
      case member_move::wait:
        return "wait";
      case member_move::catch_up:
        return "catch up " + std::to_string(node_of(step.server));
      case member_move::hand_over:
        return "hand over";
      case member_move::change:
        break;
    }
    std::string out;
    for (auto& x : step.members)
      out += (out.empty() ? "" : " ") + std::to_string(node_of(x.id))
             + (x.role == server_role::standby ? "-" : "");
    return out;
  }
};

server voter(uint32_t node) {
  return {on(node), server_role::voter};
}

server standby(uint32_t node) {
  return {on(node), server_role::standby};
}

} // namespace

BOOST_AUTO_TEST_SUITE(members_of_a_group)

BOOST_AUTO_TEST_CASE(a_server_comes_as_a_standby_catches_up_and_then_counts) {
  small_group x{{voter(1), voter(3)}, {on(1), on(2), on(3)}, {}, {}, {}};
  BOOST_TEST(x.next() == "1 2- 3");
  x.members = {voter(1), standby(2), voter(3)};
  BOOST_TEST(x.next() == "catch up 2");
  x.catching_up[on(2)] = catch_up_state::running;
  BOOST_TEST(x.next() == "wait");
  x.catching_up[on(2)] = catch_up_state::aborted;
  BOOST_TEST(x.next() == "catch up 2");
  x.catching_up[on(2)] = catch_up_state::finished;
  BOOST_TEST(x.next() == "1 2 3");
  x.members = {voter(1), voter(2), voter(3)};
  BOOST_TEST(x.next() == "none");
}

BOOST_AUTO_TEST_CASE(nobody_goes_before_everybody_who_is_to_come_is_there) {
  small_group x{{voter(1), voter(2)}, {on(1), on(3)}, {on(3)}, {}, {}};
  BOOST_TEST(x.next() == "none");
  x.away.clear();
  BOOST_TEST(x.next() == "1 2 3-");
  x.members = {voter(1), voter(2), voter(3)};
  BOOST_TEST(x.next() == "1 3");
}

BOOST_AUTO_TEST_CASE(a_standby_that_is_away_holds_up_no_other) {
  small_group x{{voter(1), standby(2), standby(3)}, {on(1), on(2), on(3)}, {on(2)}, {}, {}};
  BOOST_TEST(x.next() == "catch up 3");
  x.catching_up[on(3)] = catch_up_state::finished;
  BOOST_TEST(x.next() == "1 2- 3");
}

BOOST_AUTO_TEST_CASE(a_voter_stays_until_a_majority_of_the_others_responds) {
  small_group x{{voter(1), voter(2), voter(3)}, {on(1), on(2)}, {on(2)}, {}, {}};
  BOOST_TEST(x.next() == "none");
  x.away.clear();
  BOOST_TEST(x.next() == "1 2");
  auto lagging = x.view();
  lagging.behind = {2};
  BOOST_TEST((next_member_step(lagging).move == member_move::none));
  x.away = {on(3)};
  BOOST_TEST(x.next() == "1 2");
}

BOOST_AUTO_TEST_CASE(a_voter_that_is_down_or_replaced_leaves_first) {
  small_group x{{voter(1), voter(2), voter(3)}, {on(1)}, {on(3)}, {}, {}};
  BOOST_TEST(x.next() == "1 2");
  // Node 3 is connected again with an empty directory, and node 4 is down.
  const auto renewed = server_id_of(3, 2);
  x.members = {voter(1), voter(2), voter(3), {renewed, server_role::voter}, voter(4)};
  x.wanted = {on(1), renewed, on(4)};
  x.away = {on(4)};
  BOOST_TEST(x.next() == "1 2 3 4");
}

BOOST_AUTO_TEST_CASE(a_leader_that_is_not_wanted_hands_over) {
  small_group x{{voter(1), voter(2), voter(3)}, {on(2), on(3)}, {}, {}, {}};
  BOOST_TEST(x.next() == "hand over");
}

BOOST_AUTO_TEST_CASE(the_connected_voter_that_is_furthest_takes_over) {
  small_group x{{voter(1), voter(2), voter(3), standby(4)}, {on(1), on(2), on(3)}, {}, {}, {}};
  x.match = {{on(2), 10}, {on(3), 8}, {on(4), 20}};
  BOOST_TEST(successor_in(x.view(), 0) == on(2));
  BOOST_TEST(successor_in(x.view(), 3) == on(3));
  BOOST_TEST(successor_in(x.view(), 4) == 0u);
  x.away = {on(2)};
  BOOST_TEST(successor_in(x.view(), 0) == on(3));
  BOOST_TEST(successor_in(x.view(), 2) == 0u);
  // Of two that are as far, one that stays.
  x = {{voter(1), voter(2), voter(3)}, {on(2)}, {}, {}, {{on(2), 8}, {on(3), 8}}};
  BOOST_TEST(successor_in(x.view(), 0) == on(2));
}

BOOST_AUTO_TEST_SUITE_END()
