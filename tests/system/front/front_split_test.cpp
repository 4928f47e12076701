// A node never serves an empty or duplicate league in place of the real one: not after losing its
// data, not after a restore beside its old peers, and not as a second process under one id.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/free_port.hpp"
#include "tests/support/front/served_cluster.hpp"

#include <filesystem>

using namespace touchline::testing;

namespace {

finished create_team(const real_cluster& cluster, uint32_t node, const std::string& name) {
  return cluster.ask_at(node, {"send", "team.create", "league=x.1", "name=" + name, "--id", name});
}

bool lists_team(const real_cluster& cluster, uint32_t node, const std::string& name) {
  return cluster.ask_at(node, {"send", "team.list", "league=x.1"}).out.find(name)
         != std::string::npos;
}

/// Starts node 1 as `touchline setup` configures a first server: its file lists no other node.
void start_first_server(real_cluster& cluster, const std::string& then_says) {
  cluster.resize(1);
  cluster.start(1);
  BOOST_TEST_REQUIRE(eventually([&] { return cluster.has_said(1, then_says); }), cluster.log(1));
  cluster.resize(3);
}

bool is_unready_because(uint16_t port, const std::string& reason) {
  const auto reply = ask(port, "GET", "/readyz");
  return reply.status == 503 && reply.body.find(reason) != std::string::npos;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_first_server_that_lost_its_data_waits_for_its_peers_and_rejoins) {
  real_cluster cluster;
  start_first_server(cluster, "is listening on");
  cluster.start(2);
  cluster.start(3);
  cluster.require_healthy();
  BOOST_TEST_REQUIRE(create_team(cluster, 1, "Before").status == 0);
  cluster.require_applied();
  for (uint32_t node = 1; node <= 3; ++node)
    cluster.stop(node);

  cluster.wipe(1);
  start_first_server(cluster, "this node used to have peers");
  BOOST_TEST(cluster.has_said(1, cluster.folder() / "peers/node-1"), cluster.log(1));
  cluster.start(2);
  cluster.start(3);
  cluster.require_healthy();
  BOOST_TEST(lists_team(cluster, 1, "Before"));

  // The way to a new cluster that the log names.
  for (uint32_t node = 1; node <= 3; ++node)
    cluster.stop(node);
  cluster.wipe(1);
  std::filesystem::remove(cluster.folder() / "peers/node-1");
  cluster.resize(1);
  cluster.start(1);
  BOOST_TEST(eventually([&] { return create_team(cluster, 1, "After").status == 0; }));
  BOOST_TEST(!lists_team(cluster, 1, "Before"));
}

BOOST_AUTO_TEST_CASE(a_node_restored_beside_its_old_peers_is_not_ready_and_says_why) {
  served_cluster served{"0s"};
  auto& cluster = served.cluster;
  served.start_all();
  BOOST_TEST_REQUIRE(create_team(cluster, 1, "Before").status == 0);
  const auto backups = cluster.folder() / "backups";
  BOOST_TEST_REQUIRE(cluster.ask({"backup", backups}).status == 0);
  // Node 3 calls the others, and node 1 is called by them.
  for (const uint32_t restored : {3U, 1U}) {
    cluster.stop(restored);
    cluster.wipe(restored);
    const auto done = run(work_folder{}, {"restore", backups, "--config", cluster.config_file(),
                                          "--node", std::to_string(restored)});
    BOOST_TEST_REQUIRE(done.status == 0, done.err);
    cluster.start(restored);
    BOOST_TEST_REQUIRE(
      eventually([&] { return is_unready_because(served.port(restored), "a different cluster"); }),
      last_words(cluster, 3));

    for (const uint32_t node : {restored, 2U})
      BOOST_TEST(eventually([&] {
        return cluster.ask_at(node, {"nodes"}).out.find("other-cluster: ") != std::string::npos;
      }));
    const work_folder folder;
    write_file(folder / "short.conf", "cluster {\nname = \"trial\"\nrequest-deadline = 1s\nnodes = "
                                      "[{id = 1, host = \"127.0.0.1\", port = 1}]\n}\n");
    const auto refused
      = cluster.ask_at(restored, {"send", "team.create", "league=x.1", "name=Lost", "--id", "lost",
                                  "--config", folder / "short.conf"});
    BOOST_TEST(refused.status == 1);
    BOOST_TEST(refused.err.find("a different cluster") != std::string::npos, refused.err);
    served.require_ready(2);
    BOOST_TEST(create_team(cluster, 2, "Kept" + std::to_string(restored)).status == 0);

    cluster.stop(restored);
    cluster.wipe(restored);
    cluster.start(restored);
    cluster.require_healthy();
    served.require_ready(restored);
    BOOST_TEST(eventually([&] { return !cluster.shows("other-cluster"); }));
  }
}

BOOST_AUTO_TEST_CASE(a_second_process_under_one_id_is_not_ready) {
  served_cluster served{"0s"};
  auto& cluster = served.cluster;
  served.start_all();
  cluster.stop(3);
  const work_folder folder;
  std::filesystem::copy(cluster.data_directory(3), folder / "copy",
                        std::filesystem::copy_options::recursive);
  cluster.start(3);
  cluster.require_healthy();
  auto config = read_file(cluster.config_file());
  const auto replace = [&config](const std::string& what, const std::string& by) {
    config.replace(config.find(what), what.size(), by);
  };
  const auto prefix = free_prefix();
  replace(cluster.data_directory(3).string(), folder / "copy");
  replace("port = " + std::to_string(cluster.port(3)), "port = " + std::to_string(free_port()));
  replace(std::to_string(served.prefix) + "{id}", std::to_string(prefix) + "{id}");
  write_file(folder / "copy.conf", config);
  const process duplicate{folder, {program, "node", "--config", folder / "copy.conf", "--id", "3"}};
  const auto port = static_cast<uint16_t>(prefix * 10 + 3);
  BOOST_TEST(eventually([&] { return is_unready_because(port, "is already running with its id"); }),
             duplicate.error_so_far());
  served.require_ready(3);
}
