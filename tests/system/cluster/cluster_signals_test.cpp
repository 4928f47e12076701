// Signals as operators expect them.
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/real_cluster.hpp"
#include "tests/support/pseudo_terminal.hpp"

#include <csignal>

#include <netinet/in.h>
#include <sys/socket.h>

using namespace touchline::testing;

namespace {

/// With its log in a file of each node.
cluster_shape with_log_files(const work_folder& logs) {
  cluster_shape out;
  out.node_lines = "  log {\n    file = \"" + (logs / "log-{id}") + "\"\n  }\n";
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_node_that_is_told_to_opens_its_log_anew_and_goes_on) {
  work_folder logs;
  real_cluster cluster{with_log_files(logs)};
  cluster.start_all();
  std::filesystem::rename(logs / "log-2", logs / "rotated");
  cluster.send(2, SIGHUP);
  BOOST_TEST(eventually(
    [&] { return read_file(logs / "log-2").find("reopened the log file") != std::string::npos; }));
  BOOST_TEST(read_file(logs / "rotated").find("is listening on") != std::string::npos);
  cluster.require_healthy();
  BOOST_TEST(cluster.stop(2) == 0);
  BOOST_TEST(read_file(logs / "log-2").find("transferring leadership") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(nodes_that_end_together_do_not_wait_for_one_another) {
  real_cluster cluster;
  cluster.start_all();
  for (uint32_t node = 1; node <= 3; ++node)
    cluster.send(node, SIGTERM);
  for (uint32_t node = 1; node <= 3; ++node) {
    BOOST_TEST(cluster.ended(node).value_or(-1) == 0);
    BOOST_TEST(!cluster.has_said(node, "no other node took over"), cluster.log(node));
  }
  cluster.start_all();
}

BOOST_AUTO_TEST_CASE(a_node_whose_terminal_is_closed_ends_in_order) {
  work_folder logs;
  real_cluster cluster{with_log_files(logs)};
  cluster.start(1);
  cluster.start(2);
  pseudo_terminal terminal{{"node", "--config", cluster.config_file(), "--id", "3"}};
  cluster.require_healthy({1, 2, 3});
  BOOST_TEST(terminal.close() == 0);
  BOOST_TEST(read_file(logs / "log-3").find("transferring leadership and shutting down")
             != std::string::npos);
}

/// The node's first words on such a connection meet an error of the socket; see setup/caf.
BOOST_AUTO_TEST_CASE(a_node_outlives_connections_that_are_reset) {
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  sockaddr_in where{};
  where.sin_family = AF_INET;
  where.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  where.sin_port = htons(cluster.port(1));
  const linger at_once{1, 0};
  for (int i = 0; i < 1'000; ++i) {
    const auto caller = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    BOOST_TEST_REQUIRE(::connect(caller, reinterpret_cast<sockaddr*>(&where), sizeof where) == 0);
    ::setsockopt(caller, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
    ::close(caller);
  }
  cluster.require_healthy();
  BOOST_TEST(cluster.stop(1) == 0);
}
