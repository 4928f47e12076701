// A disk that hangs and a certificate that is replaced, in nodes with fronts.
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/front/served_cluster.hpp"
#include "tests/support/front/tls_visitor.hpp"
#include "tests/support/loop_disk.hpp"

using namespace touchline::testing;

BOOST_AUTO_TEST_CASE(nobody_waits_for_a_node_whose_disk_hangs_and_everybody_says_so,
                     *loop_disk::needed("xfs")
                       * boost::unit_test::label("front_frozen_disk_test")) {
  const loop_disk disk{"xfs", 300};
  served_cluster served;
  auto& cluster = served.cluster;
  std::filesystem::create_directory_symlink(disk.path(), cluster.data_directory(1));
  served.start_all();
  recording_client writer{cluster, "probe"};
  BOOST_TEST_REQUIRE(writer.gets(20));
  const auto counts = [&](uint32_t node, const std::string& stalled) {
    return eventually([&] {
      return ask(served.port(node), "GET", "/metrics").body.find("{trouble=\"stalled\"} " + stalled)
             != std::string::npos;
    });
  };
  {
    const auto frozen = disk.freeze();
    const auto season = cluster.ask({"season", "replay", project_file("data/2022-23/en.1.json")});
    BOOST_TEST(season.status == 0, season.err);
    BOOST_TEST(writer.gets(20), last_words(cluster, 3));
    BOOST_TEST((counts(1, "1") && counts(2, "1")), last_words(cluster, 3));
    BOOST_TEST(cluster.shows("no answer; stalled: node 1 was stalled"));
    BOOST_TEST(cluster.has_said(1, "this node has stalled"));
    BOOST_TEST(ask(served.port(1), "GET", "/readyz").status == 503);
    served.require_ready(2);
  }
  cluster.require_healthy();
  served.require_ready(1);
  BOOST_TEST((counts(1, "0") && counts(2, "0")));
  writer.ends_sound(20);
}

BOOST_AUTO_TEST_CASE(a_hangup_gives_the_front_of_a_node_its_new_certificate) {
  const temporary_folder folder;
  const replaced_certificate files{folder.path() / "certs"};
  files.use("old");
  const auto port = static_cast<uint16_t>(free_prefix() * 10);
  real_cluster cluster{
    {.nodes = 1,
     .replicas = 1,
     .cluster_lines = "}\nfront {\n  listen = \"127.0.0.1:" + std::to_string(port)
                      + "\"\n  tls {\n    certificate = \"" + files.certificate().string()
                      + "\"\n    key = \"" + files.key().string() + "\"\n  }\n"}};
  cluster.start_all();
  const auto shows = [port](const std::string& name) {
    return eventually([&] {
      try {
        return tls_visitor{port}.shown_name() == name;
      } catch (const std::runtime_error&) {
        return false;
      }
    });
  };
  BOOST_TEST(shows("client-old"));
  files.use("new");
  cluster.send(1, SIGHUP);
  BOOST_TEST(shows("client-new"));
}
