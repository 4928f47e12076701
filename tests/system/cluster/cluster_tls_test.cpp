// Who may talk to a node, and what is said in its log about those who may not.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/runtime.hpp"
#include "nodes/cluster/peers/connector.hpp"
#include "nodes/cluster/peers/network.hpp"
#include "nodes/configuration/connection.hpp"
#include "nodes/security/openssl_objects.hpp"
#include "tests/support/cluster/company_authority.hpp"
#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/needs.hpp"

#include <caf/scoped_actor.hpp>

#include <openssl/ssl.h>

#include <ifaddrs.h>
#include <net/if.h>

#include <arpa/inet.h>
#include <sys/socket.h>

using namespace touchline;
using namespace touchline::testing;

namespace {

constexpr size_t some_commands = 20;

/// An authority with certificates for three nodes and a client.
struct authority : work_folder {
  authority() {
    auto x = run(*this, {"certs", "--out", *this / "certs", "--nodes", "1,2,3", "--client",
                         "tester", "--cluster", "trial"});
    BOOST_TEST_REQUIRE(x.status == 0, x.err);
  }

  std::string file(const std::string& name) const { return *this / ("certs/" + name); }

  /// For the section `cluster` of a configuration.
  std::string lines() const {
    return "  tls {\n    ca = \"" + file("ca.pem") + "\"\n    certificate = \""
           + file("node-{id}.pem") + "\"\n    key = \"" + file("node-{id}.key") + "\"\n  }\n";
  }

  nodes::tls_files files(const std::string& name) const {
    return {file("ca.pem"), file(name + ".pem"), file(name + ".key")};
  }

  /// The same certificate with an end in the past, signed again.
  nodes::tls_files expired(const std::string& name) const { return ending(name, -60); }

  nodes::tls_files ending(const std::string& name, long in_seconds) const {
    auto certificate = nodes::read_certificate(file(name + ".pem"));
    auto key = nodes::read_private_key(file("ca.key"));
    BOOST_TEST_REQUIRE(certificate.get() != nullptr);
    X509_gmtime_adj(X509_getm_notAfter(certificate.get()), in_seconds);
    BOOST_TEST_REQUIRE(X509_sign(certificate.get(), key.get(), EVP_sha256()) > 0);
    nodes::tls_files out{file("ca.pem"), file("expired.pem"), file(name + ".key")};
    nodes::bio_object to{BIO_new_file(out.certificate.c_str(), "w")};
    BOOST_TEST_REQUIRE(PEM_write_bio_X509(to.get(), certificate.get()) == 1);
    return out;
  }
};

cluster_shape with_certificates(const authority& x) {
  auto client = x.files("client-tester");
  return {.cluster_lines = x.lines(), .client = client};
}

/// CAF as a program has it that connects with these certificates.
struct caller {
  explicit caller(const nodes::tls_files& files) : config{make_config(files)}, system{*config} {
    options.tls = !files.empty();
  }

  auto reach(const real_cluster& to, uint32_t node) {
    return cluster::reach(system, {node, to.host(node), to.port(node)}, options);
  }

  static std::unique_ptr<caf::actor_system_config> make_config(const nodes::tls_files& files) {
    actors::register_message_types();
    cluster::register_cluster_types();
    return nodes::make_client_caf_config({}, files.ca, files.certificate, files.key);
  }

  std::unique_ptr<caf::actor_system_config> config;
  caf::actor_system system;
  cluster::connector_options options;
};

/// Calls with TLS and believes anybody, and has nothing to show. Returns when the other end closes.
void call_without_certificate(const std::string& address) {
  nodes::openssl_object<SSL_CTX, SSL_CTX_free> context{SSL_CTX_new(TLS_client_method())};
  nodes::openssl_object<BIO, BIO_free_all> to{BIO_new_ssl_connect(context.get())};
  BIO_set_conn_hostname(to.get(), address.c_str());
  std::array<char, 64> buffer{};
  BOOST_TEST(BIO_do_connect(to.get()) == 1);
  // With TLS 1.3 the answer to what was shown comes after the handshake.
  while (BIO_read(to.get(), buffer.data(), buffer.size()) > 0)
    continue;
}

/// One node that waits for others: it listens, and that is all that is needed to turn away.
struct listening_node {
  authority ours;
  real_cluster cluster{with_certificates(ours)};

  listening_node() {
    cluster.start(1);
    BOOST_TEST_REQUIRE(eventually([this] { return cluster.has_said(1, "with TLS"); }),
                       cluster.log(1));
  }

  /// Calls it with these certificates: nobody answers, and its log says why.
  void turns_away(const nodes::tls_files& files, const std::string& reason) {
    auto said_before = cluster.log(1).size();
    caller peer{files};
    auto gateway = peer.reach(cluster, 1);
    BOOST_TEST(!gateway.has_value(), "it was let in, instead of: " << reason);
    says(reason, said_before);
  }

  /// Its log says so, after the first `skipped` bytes.
  void says(const std::string& reason, size_t skipped = 0) {
    BOOST_TEST(
      eventually([&] { return cluster.log(1).find(reason, skipped) != std::string::npos; }),
      reason << " is not in the log:\n"
             << cluster.log(1));
  }
};

/// What a node says to somebody who introduces himself so.
cluster::wire_welcome welcome_of(const real_cluster& to, uint32_t node,
                                 const cluster::wire_hello& hello,
                                 const nodes::tls_files& files = {}) {
  caller peer{files};
  auto gateway = peer.reach(to, node);
  BOOST_TEST_REQUIRE(gateway.has_value(), gateway.error());
  cluster::wire_welcome out;
  caf::scoped_actor self{peer.system};
  self->request(*gateway, test_patience, hello)
    .receive([&](const cluster::wire_welcome& x) { out = x; },
             [](const caf::error& why) { BOOST_TEST(false, to_string(why)); });
  return out;
}

/// An address of this machine that others may reach; empty when there is none.
std::string address_beyond_loopback() {
  ifaddrs* all = nullptr;
  if (::getifaddrs(&all) != 0)
    return {};
  std::string out;
  for (auto* x = all; x && out.empty(); x = x->ifa_next) {
    if (!x->ifa_addr || x->ifa_addr->sa_family != AF_INET || (x->ifa_flags & IFF_LOOPBACK) != 0
        || (x->ifa_flags & IFF_UP) == 0)
      continue;
    std::array<char, INET_ADDRSTRLEN> text{};
    sockaddr_in address{};
    std::memcpy(&address, x->ifa_addr, sizeof address);
    ::inet_ntop(AF_INET, &address.sin_addr, text.data(), text.size());
    out = text.data();
  }
  ::freeifaddrs(all);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(nodes_with_certificates_serve_a_client_with_one) {
  authority ours;
  real_cluster cluster{with_certificates(ours)};
  cluster.start_all();
  for (uint32_t node : {1U, 2U, 3U})
    BOOST_TEST(cluster.has_said(node, "with TLS"));
  recording_client writer{cluster, "probe"};
  BOOST_TEST(writer.gets(some_commands), last_words(cluster, 3));
  cluster.kill(cluster.leader(0));
  BOOST_TEST(writer.gets(some_commands), last_words(cluster, 3));
  writer.stop();
  for (auto& why : writer.refusals())
    BOOST_TEST(false, "a command was not carried out: " << why);
  writer.check_records();
}

BOOST_FIXTURE_TEST_CASE(a_peer_without_a_certificate_is_turned_away, listening_node) {
  call_without_certificate(cluster.address(1));
  says("was rejected during the TLS handshake: ");
  says("(peer did not return a certificate)");
}

BOOST_FIXTURE_TEST_CASE(a_certificate_of_another_authority_is_turned_away, listening_node) {
  authority others;
  auto files = others.files("client-tester");
  // It believes the node; the node does not believe it.
  files.ca = ours.file("ca.pem");
  turns_away(files, "unable to get local issuer certificate");
  // It does not believe the node either.
  turns_away(others.files("client-tester"), "ended the TLS handshake: unknown CA");
}

BOOST_FIXTURE_TEST_CASE(an_expired_certificate_is_turned_away, listening_node) {
  turns_away(ours.expired("client-tester"), "certificate has expired");
}

BOOST_FIXTURE_TEST_CASE(plain_text_is_turned_away_by_a_node_with_certificates, listening_node) {
  turns_away({}, "without TLS");
}

BOOST_FIXTURE_TEST_CASE(a_node_with_the_certificate_of_another_is_turned_away, listening_node) {
  cluster::wire_hello hello;
  hello.cluster = "trial";
  hello.node = 3;
  for (auto* shown : {"node-2", "client-tester"}) {
    auto welcome = welcome_of(cluster, 1, hello, ours.files(shown));
    BOOST_TEST(welcome.refused.find(shown) != std::string::npos, welcome.refused);
    says(welcome.refused);
  }
  BOOST_TEST(welcome_of(cluster, 1, hello, ours.files("node-3")).refused.empty());
}

BOOST_AUTO_TEST_CASE(nodes_with_certificates_of_a_company_are_known_by_their_hosts) {
  company_authority company;
  auto host = [](uint32_t node) { return "127.0.0." + std::to_string(node); };
  for (uint32_t node = 1; node <= 3; ++node)
    company.issue("league-" + std::to_string(node), "IP:" + host(node));
  company.issue("laptop", "DNS:laptop.example.org");
  auto files = [&](const std::string& name) {
    return nodes::tls_files{company.root(), company / (name + ".pem"), company / (name + ".key")};
  };
  real_cluster cluster{{.cluster_lines = "  tls {\n    ca = \"" + company.root()
                                         + "\"\n    certificate = \""
                                         + (company / "league-{id}.pem") + "\"\n    key = \""
                                         + (company / "league-{id}.key") + "\"\n  }\n",
                        .host_of = host,
                        .client = files("laptop")}};
  cluster.start_all();
  cluster.require_healthy();
  cluster::wire_hello hello;
  hello.cluster = "trial";
  hello.node = 3;
  auto welcome = welcome_of(cluster, 1, hello, files("league-2"));
  BOOST_TEST(welcome.refused.find("or one issued for its host, 127.0.0.3") != std::string::npos,
             welcome.refused);
}

BOOST_AUTO_TEST_CASE(a_node_of_another_cluster_is_turned_away) {
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  real_cluster strange{{.nodes = 2, .replicas = 1, .name = "other"}};
  strange.start(2, {"--join", cluster.address(1)});
  BOOST_TEST(eventually([&] {
               return cluster.has_said(
                 1, "it belongs to the cluster other, but this node belongs to trial");
             }),
             last_words(cluster, 1) << last_words(strange, 2));
  BOOST_TEST(eventually([&] { return strange.has_said(2, "rejected this process"); }));
  cluster.require_healthy();
}

BOOST_AUTO_TEST_CASE(a_node_of_a_cluster_of_the_same_name_founded_elsewhere_is_turned_away) {
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  cluster::wire_hello hello;
  hello.cluster = "trial";
  hello.node = 2;
  hello.partitions = 4;
  // No cluster is so old.
  hello.birth = 1;
  auto welcome = welcome_of(cluster, 1, hello);
  BOOST_TEST(welcome.refused.find("created at another time") != std::string::npos, welcome.refused);
  BOOST_TEST(welcome.birth > 1u);
  BOOST_TEST(eventually([&] { return cluster.has_said(1, welcome.refused); }));
}

BOOST_AUTO_TEST_CASE(an_older_protocol_is_turned_away_and_a_newer_one_is_let_in) {
  real_cluster cluster;
  cluster.start(1);
  BOOST_TEST_REQUIRE(eventually([&] { return cluster.has_said(1, "is listening on"); }));
  cluster::wire_hello hello;
  hello.protocol = cluster::protocol_version + 1;
  BOOST_TEST(welcome_of(cluster, 1, hello).refused.empty());
  hello.protocol = cluster::protocol_version - 1;
  auto welcome = welcome_of(cluster, 1, hello);
  BOOST_TEST(welcome.refused.find("it uses protocol version") != std::string::npos,
             welcome.refused);
  BOOST_TEST(!welcome.connection);
  BOOST_TEST(eventually([&] { return cluster.has_said(1, welcome.refused); }));
}

namespace {

bool has_address_beyond_loopback() {
  return !address_beyond_loopback().empty();
}

} // namespace

BOOST_AUTO_TEST_CASE(beyond_loopback_a_node_wants_certificates) {
  auto host = address_beyond_loopback();
  auto somewhere = host.empty() ? std::string{"192.0.2.1"} : host;
  real_cluster cluster{{.host_of = [&](uint32_t) { return somewhere; }}};
  cluster.start(1);
  BOOST_TEST(cluster.ended(1).value_or(0) == 2);
  BOOST_TEST(cluster.has_said(1, "unsafe-plain-text-beyond-loopback"), cluster.log(1));
  BOOST_TEST(!cluster.has_said(1, "is listening on"), cluster.log(1));
}

BOOST_AUTO_TEST_CASE(beyond_loopback_a_node_listens_without_certificates_when_told_so,
                     *needs("an address beyond loopback", has_address_beyond_loopback)
                       * boost::unit_test::label("cluster_beyond_loopback_test")) {
  const auto host = address_beyond_loopback();
  real_cluster cluster{{.host_of = [](uint32_t) { return address_beyond_loopback(); }}};
  cluster.start(1, {"--unsafe-plain-text-beyond-loopback"});
  BOOST_TEST(eventually([&] { return cluster.has_said(1, "is listening on " + host); }),
             cluster.log(1));
}

BOOST_AUTO_TEST_CASE(a_certificate_that_will_expire_is_said_until_it_is_replaced) {
  namespace fs = std::filesystem;
  constexpr long five_days = 5L * 24 * 3'600;
  const authority ours;
  const auto soon = ours.ending("node-2", five_days - 60);
  fs::rename(ours.file("node-2.pem"), ours.file("new.pem"));
  fs::rename(soon.certificate, ours.file("node-2.pem"));
  real_cluster cluster{with_certificates(ours)};
  cluster.start_all();
  const auto trouble = ours.file("node-2.pem") + " expires in 4 days";
  BOOST_TEST(eventually([&] { return cluster.shows("certificate: " + trouble); }));
  BOOST_TEST(cluster.has_said(2, trouble));
  fs::rename(ours.file("new.pem"), ours.file("node-2.pem"));
  cluster.send(2, SIGHUP);
  BOOST_TEST(eventually([&] { return cluster.has_said(2, "resolved: " + trouble); }));
}
