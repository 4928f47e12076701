// An ordinary cluster refuses the demo's faults, even from a client that bypasses the shell.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/access/cluster_questions.hpp"
#include "nodes/shell/command_families.hpp"
#include "tests/support/cluster/real_cluster.hpp"

using namespace touchline;

BOOST_AUTO_TEST_CASE(a_cluster_with_the_name_of_the_demo_refuses_faults) {
  testing::real_cluster ordinary{
    {.nodes = 1, .replicas = 1, .name = std::string{shell::demo_cluster_name}}};
  ordinary.start_all();
  const auto access = nodes::connect_access(ordinary.connection(), {});
  BOOST_TEST_REQUIRE(access.has_value());
  nodes::cluster_questions questions{**access, "ada@test"};
  const auto who = questions.who_am_i();
  BOOST_TEST_REQUIRE(who.has_value());
  BOOST_TEST(who->authority.may_act());
  BOOST_TEST(!who->authority.is_demo());

  cluster::FaultOrder fail;
  fail.set_address("team/england/arsenal-fc");
  cluster::FaultOrder kill;
  kill.set_node(1);
  for (const auto& order : {fail, kill}) {
    const auto done = questions.inject_fault(order);
    BOOST_TEST_REQUIRE(!done.has_value());
    BOOST_TEST(done.error().code == FORBIDDEN, done.error().text);
  }
}
