// Nodes that stop without ending: their connections stay, and nothing comes.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/client.hpp"
#include "messages/league/clubs/teams.hpp"
#include "nodes/access/connect_access.hpp"
#include "tests/support/cluster/recording_client.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

constexpr size_t some_commands = 20;

const std::string lost_quorum = "has no leader that node 1 can reach. Either an election is in "
                                "progress or the partition has lost its quorum.";

/// Sends a command through node 1, and retries it for two seconds.
answer create_team_at_first_node(const real_cluster& cluster) {
  nodes::connection first;
  first.nodes.push_back({cluster.host(1), cluster.port(1)});
  auto access = nodes::connect_access(first, {});
  BOOST_TEST_REQUIRE(access.has_value());
  actors::client client{
    (*access)->system(), (*access)->routes(), actors::system_clock(), {.deadline_ms = 2'000}};
  TeamCreate create;
  create.set_league("late.1");
  create.set_name("Late");
  return client.ask("late", create);
}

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
  BOOST_TEST(eventually([&] { return cluster.has_said(1, "there is no quorum"); }), cluster.log(1));

  const auto refused = create_team_at_first_node(cluster);
  BOOST_TEST(refused.code == DEADLINE_EXCEEDED);
  BOOST_TEST(refused.text.find("retry it with the same id") != std::string::npos, refused.text);
  BOOST_TEST(refused.text.ends_with(lost_quorum), refused.text);

  const auto config = cluster.folder() / "short.conf";
  write_file(config, "cluster {\nname = \"trial\"\nrequest-deadline = 2s\n"
                     "nodes = [{id = 1, host = \"127.0.0.1\", port = 1}]\n}\n");
  std::vector<std::string> create{"send", "team.create", "league=late.1", "name=Late", "--id=late"};
  auto impatient = create;
  impatient.insert(impatient.end(), {"--config", config});
  const auto failed = cluster.ask_at(1, impatient);
  BOOST_TEST(failed.status == 1);
  BOOST_TEST(failed.out == "");
  BOOST_TEST(failed.err.ends_with(lost_quorum + '\n'), failed.err);

  cluster.resume(2);
  cluster.resume(3);
  cluster.require_healthy();
  const auto retried = cluster.ask_at(1, create);
  BOOST_TEST(retried.status == 0, retried.err);
  BOOST_TEST(writer.gets(some_commands));
  writer.stop();
  for (auto& why : writer.refusals())
    BOOST_TEST(false, "a command was not carried out: " << why);
  writer.check_records();
}
