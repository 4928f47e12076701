// A node within the process of a command, and what it says of itself in the end.
#include <boost/test/unit_test.hpp>

#include "actors/runtime/client.hpp"
#include "messages/league/clubs/teams.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/access/embedded_node.hpp"
#include "nodes/cluster/peers/connector.hpp"
#include "nodes/cluster/reads/log_follower.hpp"
#include "nodes/security/node_door.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/temporary_folder.hpp"

#include <sched.h>

#include <algorithm>
#include <future>

using namespace touchline;

namespace {

/// Keeps this thread, and those that it starts, on one processor. A thread that wakes up then
/// interrupts another at an arbitrary point.
struct single_processor {
  single_processor() {
    BOOST_TEST_REQUIRE(sched_getaffinity(0, sizeof allowed, &allowed) == 0);
    cpu_set_t one{};
    CPU_SET(static_cast<size_t>(sched_getcpu()), &one);
    BOOST_TEST_REQUIRE(sched_setaffinity(0, sizeof one, &one) == 0);
  }
  ~single_processor() { sched_setaffinity(0, sizeof allowed, &allowed); }

  cpu_set_t allowed{};
};

} // namespace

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

// A follower that starts at the end of a log finds the earlier records only in the store. An entry
// is in the log a moment before its replica learns that it has been written.
BOOST_FIXTURE_TEST_CASE(the_store_becomes_readable_up_to_the_end_of_the_log, single_processor) {
  constexpr int commands = 3'000;
  testing::temporary_folder folder;
  nodes::configuration config;
  config.data_directory = folder.path();
  config.runtime.partitions = 1;
  const auto node = nodes::embedded_access::start(config).value();
  cluster::log_follower follower{std::bind_front(&nodes::embedded_access::tail, node.get()),
                                 {.kinds = {"team"}}};
  BOOST_TEST_REQUIRE(follower.skip_to_ends().has_value());
  auto sending = std::async(std::launch::async, [&node] {
    actors::client client{node->system(), node->routes(), actors::system_clock()};
    int accepted = 0;
    for (int i = 0; i < commands; ++i) {
      TeamCreate team;
      team.set_league("league" + std::to_string(i));
      team.set_name("Ash");
      accepted += client.ask(std::to_string(i), team).ok() ? 1 : 0;
    }
    return accepted;
  });
  cluster::TailRecord newest;
  int missing = 0;
  while (sending.wait_for(std::chrono::microseconds{20}) != std::future_status::ready) {
    BOOST_TEST_REQUIRE(follower.catch_up({[&newest](const auto& x) { newest = x; }}).has_value());
    if (newest.address().empty())
      continue;
    BOOST_TEST_REQUIRE(node->wait_until_readable(60'000));
    missing += node->store().last_position(newest.address()).value() < newest.position() ? 1 : 0;
  }
  BOOST_TEST(sending.get() == commands);
  BOOST_TEST(!newest.address().empty());
  BOOST_TEST(missing == 0);
}
