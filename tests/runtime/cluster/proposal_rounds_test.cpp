// When the leaders on a node may propose.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/replicas/proposal_group.hpp"
#include "nodes/cluster/replicas/proposal_rounds.hpp"

using touchline::cluster::proposal_rounds;
using partitions = proposal_rounds::partitions;

BOOST_AUTO_TEST_SUITE(proposal_rounds_)

BOOST_AUTO_TEST_CASE(a_lone_command_never_waits) {
  proposal_rounds rounds;
  for (const auto partition : {1U, 2U, 1U}) {
    BOOST_TEST(rounds.join(partition, 0) == partitions{partition});
    rounds.start(partition, 0);
    BOOST_TEST(rounds.leave(partition).empty());
  }
}

BOOST_AUTO_TEST_CASE(what_arrives_during_a_round_shares_the_next_one) {
  proposal_rounds rounds;
  BOOST_TEST(rounds.join(1, 0) == partitions{1});
  BOOST_TEST(rounds.join(2, 0) == partitions{2});
  rounds.start(1, 0);
  rounds.start(2, 0);
  BOOST_TEST(rounds.join(3, 1).empty());
  BOOST_TEST(rounds.join(1, 1).empty());
  BOOST_TEST(rounds.leave(1).empty());
  BOOST_TEST(rounds.leave(2) == (partitions{1, 3}));
}

BOOST_AUTO_TEST_CASE(a_partition_without_a_quorum_holds_up_the_others_only_once) {
  proposal_rounds rounds;
  rounds.start(1, 0);
  BOOST_TEST(rounds.join(2, proposal_rounds::max_wait_ms - 1).empty());
  BOOST_TEST(rounds.join(2, proposal_rounds::max_wait_ms) == partitions{2});
  rounds.start(2, proposal_rounds::max_wait_ms);
  rounds.leave(2);
  BOOST_TEST(rounds.join(3, proposal_rounds::max_wait_ms) == partitions{3});
}

BOOST_AUTO_TEST_CASE(the_wait_is_counted_from_the_start_of_the_round) {
  proposal_rounds rounds;
  rounds.start(1, 100);
  BOOST_TEST(rounds.join(2, 107).empty());
  BOOST_TEST(rounds.time_left_ms(107) == 3);
  BOOST_TEST(rounds.overdue() == 0U);
  BOOST_TEST(rounds.join(2, 110) == partitions{2});
  BOOST_TEST(rounds.overdue() == 1U);
}

BOOST_AUTO_TEST_CASE(a_group_takes_proposals_in_order_until_the_replica_has_it) {
  touchline::cluster::proposal_group group;
  std::vector<touchline::cluster::proposal> all{{1, 1, "a"}, {1, 2, "b"}, {1, 3, "c"}};
  BOOST_TEST(group.try_add(all[0]));
  BOOST_TEST(group.try_add(all[1]));
  const auto taken = group.take();
  BOOST_TEST_REQUIRE(taken.size() == 2U);
  BOOST_TEST(taken[0].batch + taken[1].batch == "ab");
  BOOST_TEST(!group.try_add(all[2]));
  BOOST_TEST(all[2].batch == "c");
}

BOOST_AUTO_TEST_SUITE_END()
