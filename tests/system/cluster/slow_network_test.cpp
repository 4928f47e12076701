// Connections over ways that are long, narrow, or swallow everything.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/runtime.hpp"
#include "nodes/cluster/peers/connector.hpp"
#include "nodes/cluster/peers/network.hpp"
#include "nodes/configuration/connection.hpp"
#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/cluster/slow_link.hpp"
#include "tests/support/free_port.hpp"

#include <caf/io/publish.hpp>
#include <caf/openssl/publish.hpp>
#include <caf/scoped_actor.hpp>

#include <array>
#include <atomic>
#include <map>
#include <mutex>

using namespace touchline;
using namespace touchline::cluster;
using namespace touchline::testing;

namespace {

/// As slow as what the operators of clusters in two continents have.
constexpr link_shape far_away{std::chrono::milliseconds{150}, 10'000'000 / 8};

/// What a process has seen of the others.
struct seen {
  std::atomic<int> up = 0;
  std::atomic<int> down = 0;
  std::mutex mutex;
  caf::actor newest;
  /// Messages of consensus that arrived, by partition.
  std::array<std::atomic<int>, 2> arrived{};

  caf::actor peer() {
    std::lock_guard guard{mutex};
    return newest;
  }
};

/// Connections as a node has them, without a league.
class endpoint {
public:
  endpoint(uint32_t node, const nodes::tls_files& files) : node_{node}, files_{files} {
    actors::register_message_types();
    register_cluster_types();
    config_ = nodes::make_client_caf_config({}, files.ca, files.certificate, files.key);
    system_ = std::make_unique<caf::actor_system>(*config_);
    environment_->replicas = std::make_shared<replica_table>();
    environment_->time = &actors::system_clock();
    environment_->self = consensus::server_id_of(node, 1);
    environment_->owner = system_->spawn([this](caf::event_based_actor* self) -> caf::behavior {
      return {[this, self](const wire_hello& x) { return welcome(self, x); },
              [this, self](const peer_up& x) {
                self->send(x.connection, admit_replicas{});
                std::lock_guard guard{saw.mutex};
                saw.newest = x.connection;
                ++saw.up;
              },
              [this](const peer_down&) { ++saw.down; }, [](const news_input&) {},
              [](missing_replica) {}};
    });
    for (uint32_t i = 0; i < saw.arrived.size(); ++i)
      environment_->replicas->set(
        i, system_->spawn([this, i](caf::event_based_actor*) -> caf::behavior {
          return {[this, i](const consensus_input&) { ++saw.arrived[i]; }};
        }));
  }

  ~endpoint() {
    connector_.reset();
    for (uint32_t i = 0; i < saw.arrived.size(); ++i) {
      caf::anon_send_exit(environment_->replicas->at(i), caf::exit_reason::user_shutdown);
      environment_->replicas->set(i, nullptr);
    }
    caf::anon_send_exit(saw.peer(), caf::exit_reason::user_shutdown);
    saw.newest = nullptr;
    caf::anon_send_exit(environment_->owner, caf::exit_reason::user_shutdown);
    environment_->owner = nullptr;
  }

  uint16_t listen() {
    begin();
    auto port = files_.empty() ? caf::io::publish(environment_->owner, 0, "127.0.0.1")
                               : caf::openssl::publish(environment_->owner, 0, "127.0.0.1");
    BOOST_TEST_REQUIRE(static_cast<bool>(port));
    return *port;
  }

  void call(uint16_t port) {
    if (!connector_)
      begin();
    connector_->add({1, "127.0.0.1", port});
  }

  void send(uint32_t partition, size_t bytes) {
    caf::anon_send(saw.peer(), consensus_output{partition, consensus::server_id_of(3 - node_, 1),
                                                std::string(bytes, 'x')});
  }

  seen saw;

private:
  void begin() {
    auto options = nodes::connector_options_of({});
    options.tls = !files_.empty();
    // So that nothing but silence ends a connection that was made.
    options.watch.handshake_ms = 10 * std::chrono::milliseconds{test_patience}.count();
    wire_hello hello;
    hello.cluster = "trial";
    hello.node = node_;
    connector_ = std::make_unique<connector>(*system_, environment_, std::make_shared<peer_table>(),
                                             hello, options);
  }

  wire_welcome welcome(caf::event_based_actor* self, const wire_hello& x) const {
    wire_welcome out;
    out.cluster = "trial";
    out.node = node_;
    out.connection = self->spawn<peer_actor>(
      std::shared_ptr<const peer_environment>{environment_},
      peer_identity{x.cluster, x.node, x.incarnation, x.version, 0, 0}, x.connection);
    return out;
  }

  uint32_t node_;
  nodes::tls_files files_;
  std::unique_ptr<caf::actor_system_config> config_;
  std::unique_ptr<caf::actor_system> system_;
  std::shared_ptr<peer_environment> environment_ = std::make_shared<peer_environment>();
  std::unique_ptr<connector> connector_;
};

/// Certificates of two nodes; none when there is to be no TLS.
struct certificates : work_folder {
  nodes::tls_files of(uint32_t node) const {
    auto name = "certs/node-" + std::to_string(node);
    return {*this / "certs/ca.pem", *this / (name + ".pem"), *this / (name + ".key")};
  }

  explicit certificates(const std::string& nodes = "1,2") {
    auto x
      = run(*this, {"certs", "--out", *this / "certs", "--nodes", nodes, "--cluster", "trial"});
    BOOST_TEST_REQUIRE(x.status == 0, x.err);
  }
};

/// 32 MiB wait, in messages of 2 MiB, at a time when short ones go on.
void check_long_backlog(const nodes::tls_files& one, const nodes::tls_files& other) {
  constexpr size_t mebibyte = size_t{1} << 20;
  endpoint called{1, one};
  slow_link link{called.listen(), far_away};
  endpoint caller{2, other};
  caller.call(link.port());
  BOOST_TEST_REQUIRE(eventually([&] { return caller.saw.up > 0 && called.saw.up > 0; }));
  // By then each has heard what the other one can do.
  BOOST_TEST_REQUIRE(eventually([&] {
    caller.send(1, 1);
    return called.saw.arrived[1] > 0;
  }));
  for (int i = 0; i < 15; ++i)
    caller.send(0, 2 * mebibyte);
  int before_the_second = 0;
  BOOST_TEST_REQUIRE(eventually([&] {
    caller.send(1, 100);
    if (called.saw.arrived[0] < 2)
      before_the_second = called.saw.arrived[1];
    return called.saw.arrived[0] >= 2;
  }));
  // Who waits behind 30 MiB hears nothing for half a minute.
  BOOST_TEST(before_the_second > 10);
  BOOST_TEST(caller.saw.down == 0);
  BOOST_TEST(called.saw.down == 0);
  BOOST_TEST(caller.saw.up == 1);
}

} // namespace

BOOST_AUTO_TEST_CASE(a_long_and_narrow_way_bears_a_long_backlog) {
  check_long_backlog({}, {});
}

BOOST_AUTO_TEST_CASE(a_long_and_narrow_way_bears_a_long_backlog_with_certificates) {
  certificates files;
  check_long_backlog(files.of(1), files.of(2));
}

BOOST_AUTO_TEST_CASE(an_end_that_nothing_reaches_any_more_is_given_up_and_found_again) {
  endpoint called{1, {}};
  slow_link link{called.listen(), {}};
  endpoint caller{2, {}};
  caller.call(link.port());
  for (int round = 1; round <= 3; ++round) {
    BOOST_TEST_REQUIRE(
      eventually([&] { return caller.saw.up == round && called.saw.up == round; }));
    link.swallow(true);
    BOOST_TEST_REQUIRE(
      eventually([&] { return caller.saw.down == round && called.saw.down == round; }));
    link.swallow(false);
  }
  BOOST_TEST(eventually([&] { return called.saw.up > 3; }));
}

BOOST_AUTO_TEST_CASE(a_cluster_in_two_continents_works_and_gets_a_lost_member_back) {
  certificates files{"1,2,3"};
  std::map<uint32_t, uint16_t> ports;
  for (uint32_t node = 1; node <= 3; ++node)
    ports[node] = free_port();
  auto shown = files.of(1);
  real_cluster cluster{{.partitions = 2,
                        .cluster_lines = "  election-timeout = 1500ms\n  tls {\n    ca = \""
                                         + shown.ca.string() + "\"\n    certificate = \""
                                         + (files / "certs/node-{id}.pem") + "\"\n    key = \""
                                         + (files / "certs/node-{id}.key") + "\"\n  }\n",
                        .listens_on = [&](uint32_t node) { return ports.at(node); },
                        .client = shown}};
  std::vector<std::unique_ptr<slow_link>> links;
  for (uint32_t node = 1; node <= 3; ++node)
    links.push_back(std::make_unique<slow_link>(ports[node], far_away, cluster.port(node)));
  cluster.start_all();
  recording_client writer{cluster, "probe"};
  BOOST_TEST_REQUIRE(writer.gets(5), last_words(cluster, 3));
  cluster.kill(3);
  cluster.wipe(3);
  BOOST_TEST(writer.gets(5), last_words(cluster, 3));
  cluster.start(3);
  cluster.require_healthy();
  writer.ends_sound(5);
  // Nobody has lost anybody but the one that was killed.
  BOOST_TEST(!cluster.has_said(1, "lost the connection to node 2"), cluster.log(1));
  BOOST_TEST(!cluster.has_said(2, "lost the connection to node 1"), cluster.log(2));
}

/// A socket whose queue is full takes part in no handshake of TCP: whoever calls it waits for
/// minutes.
BOOST_AUTO_TEST_CASE(a_node_that_answers_no_more_while_it_is_called_holds_up_nobody) {
  endpoint called{1, {}};
  auto healthy = called.listen();
  auto full = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in where{};
  where.sin_family = AF_INET;
  where.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof where;
  BOOST_TEST_REQUIRE(::bind(full, reinterpret_cast<sockaddr*>(&where), size) == 0);
  BOOST_TEST_REQUIRE(::listen(full, 0) == 0);
  ::getsockname(full, reinterpret_cast<sockaddr*>(&where), &size);
  endpoint caller{2, {}};
  caller.call(ntohs(where.sin_port));
  // It is asked whether it is there, which takes its last place, and then called.
  std::this_thread::sleep_for(std::chrono::milliseconds{500});
  caller.call(healthy);
  BOOST_TEST(eventually([&] { return caller.saw.up == 1; }));
  ::close(full);
}
