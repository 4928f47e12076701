// A node within the process of a command, and what it says of itself in the end.
#include <boost/test/unit_test.hpp>

#include "actors/runtime/client.hpp"
#include "messages/league/clubs/teams.hpp"
#include "nodes/access/embedded_node.hpp"
#include "nodes/cluster/peers/connector.hpp"
#include "nodes/security/node_door.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/temporary_folder.hpp"

#include <algorithm>

using namespace touchline;

BOOST_AUTO_TEST_CASE(the_summary_counts_messages_although_their_numbers_have_gaps) {
  testing::temporary_folder folder;
  nodes::configuration config;
  config.data_directory = folder.path();
  auto node = nodes::embedded_node::start(config);
  BOOST_TEST_REQUIRE(node.has_value());
  const auto& handled = (*node)->runtime().metrics().handled;
  BOOST_TEST_REQUIRE(std::ranges::count(handled, nullptr) > 0, "no number is missing any more");
  {
    actors::client client{(*node)->system(), (*node)->runtime().routes(), actors::system_clock()};
    for (auto* name : {"Ash", "Birch", "Cedar"}) {
      TeamCreate team;
      team.set_league("en.1");
      team.set_name(name);
      BOOST_TEST(client.ask(name, team).ok());
    }
  }
  auto summary = (*node)->summary();
  BOOST_TEST(summary.starts_with("Messages handled\n"), summary);
  BOOST_TEST(summary.find("  team.create                   3\n") != std::string::npos, summary);
  // What was not handled is left out.
  BOOST_TEST(summary.find("result.create") == std::string::npos, summary);
  BOOST_TEST(summary.find("\nRecords committed ") != std::string::npos, summary);
}

BOOST_AUTO_TEST_CASE(a_node_whose_main_actor_ends_has_failed_and_says_so) {
  testing::temporary_folder folder;
  nodes::configuration config;
  config.data_directory = folder.path();
  const auto node = nodes::embedded_node::start(config, true).value();
  const auto door = nodes::read_node_door(folder.path()).value_or(nodes::host_port{});
  const auto main_actor = cluster::reach(node->system(), {0, door.host, door.port}, {}).value();
  BOOST_TEST(!node->failure().has_value());
  caf::anon_send(main_actor, caf::exit_msg{{}, caf::sec::runtime_error});
  BOOST_TEST(testing::eventually([&] {
    const auto why = node->failure();
    return why && why->text.find("node's main actor") != std::string::npos;
  }));
}
