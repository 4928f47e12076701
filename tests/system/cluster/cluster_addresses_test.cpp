// Nodes that are found somewhere else than before, or by IPv6.
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/needs.hpp"

using namespace touchline::testing;

namespace {

bool has_ipv6() {
  return read_file("/proc/net/if_inet6").find(" lo") != std::string::npos;
}

} // namespace

BOOST_FIXTURE_TEST_CASE(one_node_moves_to_a_new_address_and_then_all_of_them, used_cluster) {
  writer.stop();
  for (const auto& moving : {std::vector{1U}, std::vector{3U}, std::vector{1U, 2U, 3U}}) {
    for (auto node : moving) {
      BOOST_TEST(cluster.stop(node) == 0);
      cluster.move(node);
    }
    for (auto node : moving)
      cluster.start(node);
    cluster.require_healthy();
    writer.check_records();
  }
}

BOOST_AUTO_TEST_CASE(nodes_find_one_another_by_ipv6,
                     *needs("IPv6 on loopback", has_ipv6)
                       * boost::unit_test::label("cluster_ipv6_test")) {
  real_cluster cluster{{.host_of = [](uint32_t) { return "::1"; }}};
  cluster.start_all();
  BOOST_TEST(cluster.shows("[::1]:" + std::to_string(cluster.port(2))));
  recording_client{cluster, "probe"}.ends_sound(5);
}
