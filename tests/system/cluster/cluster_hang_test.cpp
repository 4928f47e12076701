// Nodes that stop without ending: their connections stay, and nothing comes.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/recording_client.hpp"

using namespace touchline::testing;

namespace {

constexpr size_t some_commands = 20;

} // namespace

BOOST_FIXTURE_TEST_CASE(a_leader_that_hangs_is_replaced_and_follows_when_it_goes_on, used_cluster) {
  for (int round = 0; round < 3; ++round) {
    auto victim = cluster.leader(0);
    BOOST_TEST_REQUIRE(victim != 0u);
    cluster.pause(victim);
    auto others_lead = eventually([&] { return cluster.is_led_without(victim); });
    BOOST_TEST(others_lead, last_words(cluster, cluster.nodes()));
    BOOST_TEST(writer.gets(some_commands), last_words(cluster, cluster.nodes()));
    cluster.resume(victim);
    cluster.require_healthy();
    BOOST_TEST(writer.gets(some_commands));
  }
  writer.stop();
  for (auto& why : writer.refusals())
    BOOST_TEST(false, "a command was not carried out: " << why);
  BOOST_TEST_MESSAGE("the slowest answer came after " << writer.longest_answer().count() << " ms");
  writer.check_records();
}

BOOST_FIXTURE_TEST_CASE(a_majority_that_hangs_leaves_a_clear_error_and_nothing_is_lost,
                        used_cluster) {
  cluster.pause(2);
  cluster.pause(3);
  auto alone = cluster.ask_at(1, {"nodes", "--format", "json"});
  BOOST_TEST(alone.status == 0, alone.err);
  cluster.resume(2);
  cluster.resume(3);
  cluster.require_healthy();
  BOOST_TEST(writer.gets(some_commands));
  writer.stop();
  for (auto& why : writer.refusals())
    BOOST_TEST(false, "a command was not carried out: " << why);
  writer.check_records();
}
