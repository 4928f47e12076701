// What is wrong with a cluster that goes on is said: in the log of who sees it, and to who asks.
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/paths.hpp"

#include <cstdlib>

using namespace touchline::testing;
using nlohmann::json;

namespace {

constexpr size_t some_commands = 20;

/// A node of this cluster on a machine that is not like the others.
void start_on_odd_machine(real_cluster& cluster, uint32_t node,
                          const std::map<std::string, std::string>& variables) {
  for (const auto& [variable, value] : variables)
    ::setenv(variable.c_str(), value.c_str(), 1);
  cluster.start(node, {}, std::string{touchline::paths::build} + "/touchline_next");
  for (const auto& [variable, value] : variables)
    ::unsetenv(variable.c_str());
}

/// What `nodes` says of a node, by kind.
std::set<std::string> troubles(const real_cluster& cluster, uint32_t node) {
  std::set<std::string> out;
  auto found = cluster.nodes_now();
  if (found.is_object())
    for (auto& x : found["nodes"])
      if (x["node"] == node)
        for (auto& trouble : x["troubles"])
          out.insert(trouble["kind"].get<std::string>());
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_majority_that_is_missing_is_said_with_its_cause_and_until_it_is_back) {
  real_cluster cluster;
  cluster.start_all();
  BOOST_TEST(troubles(cluster, 1).empty());
  cluster.kill(2);
  cluster.kill(3);
  const std::string cause
    = "no leader: there is no quorum, because nodes 2 and 3 are not connected";
  BOOST_TEST(eventually([&] { return cluster.has_said(1, cause); }), cluster.log(1));
  BOOST_TEST(eventually([&] { return troubles(cluster, 1).contains("no-leader"); }));
  BOOST_TEST(!cluster.has_said(1, "resolved: "));
  cluster.start(2);
  cluster.start(3);
  cluster.require_healthy();
  BOOST_TEST(eventually([&] { return cluster.has_said(1, "resolved: partition"); }),
             cluster.log(1));
  BOOST_TEST(eventually([&] { return troubles(cluster, 1).empty(); }));
}

BOOST_AUTO_TEST_CASE(clocks_that_differ_are_said) {
  real_cluster cluster;
  cluster.start(1);
  cluster.start(2);
  start_on_odd_machine(cluster, 3, {{"TOUCHLINE_CLOCK_AHEAD_S", "60"}});
  cluster.require_healthy();
  for (uint32_t node : {1U, 2U})
    BOOST_TEST(eventually([&] {
                 return cluster.has_said(node, "the clock of node 3 is ")
                        && cluster.has_said(node,
                                            "s ahead of the clock of node " + std::to_string(node));
               }),
               cluster.log(node));
  BOOST_TEST(eventually([&] { return troubles(cluster, 3).contains("clocks-differ"); }));
}

BOOST_AUTO_TEST_CASE(a_slow_disk_hands_leadership_away_and_is_said) {
  real_cluster cluster;
  cluster.start(1);
  cluster.start(2);
  const auto slow = cluster.folder() / "slow";
  start_on_odd_machine(cluster, 3, {{"TOUCHLINE_SYNC_MS", "400"}, {"TOUCHLINE_SLOW_WITH", slow}});
  cluster.require_healthy();
  recording_client writer{cluster, "probe"};
  BOOST_TEST_REQUIRE(eventually([&] {
    return std::ranges::any_of(cluster.partitions_now(), [](auto& x) { return x["leader"] == 3; });
  }));
  write_file(slow, "");
  BOOST_TEST(writer.gets(some_commands), last_words(cluster, 3));
  BOOST_TEST(eventually([&] { return cluster.has_said(3, "a disk write on node 3 takes "); }),
             last_words(cluster, 3));
  BOOST_TEST(eventually([&] { return cluster.is_led_without(3); }), last_words(cluster, 3));
  BOOST_TEST(eventually([&] { return troubles(cluster, 3).contains("slow-disk"); }));
  writer.ends_sound(some_commands);
}
