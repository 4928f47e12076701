// The public client, against real nodes.
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "nodes/access/embedded_node.hpp"
#include "server/league_application.hpp"
#include "tests/support/cluster/real_cluster.hpp"
#include "touchline/client.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

TeamCreate new_team(const std::string& name) {
  TeamCreate x;
  x.set_league("en.1");
  x.set_name(name);
  return x;
}

TeamList all_teams() {
  TeamList x;
  x.set_league("en.1");
  return x;
}

template <class T>
T accepted(tl::expected<T, refusal> x) {
  BOOST_TEST_REQUIRE(x.has_value(), (x ? "" : x.error().text));
  return std::move(*x);
}

template <class T>
ErrorCode code_of(const tl::expected<T, refusal>& x) {
  return x ? OK : x.error().code;
}

auto connect_with(const client_options& options) {
  return client::connect(league_application(), options);
}

/// Creates an account and returns a token of it.
std::string sign_up(const real_cluster& cluster, const std::string& name, const std::string& role) {
  const auto line = [&](std::vector<std::string> arguments) {
    arguments.insert(arguments.end(), {"--config", cluster.config_file()});
    const auto x = run(cluster.folder(), arguments, "correct horse battery\n");
    BOOST_TEST_REQUIRE(x.status == 0, x.err);
    return x.out.substr(0, x.out.find('\n'));
  };
  line({"account", "activate", line({"account", "create", name, "--role", role})});
  return line({"account", "login", name});
}

} // namespace

BOOST_AUTO_TEST_CASE(replies_are_typed_and_an_id_takes_effect_once_across_a_failover) {
  real_cluster cluster;
  cluster.start_all();
  auto league = accepted(connect_with({.config = cluster.config_file(), .timeout = test_patience}));

  const TeamRef created = accepted(league.ask(new_team("Ash Rovers"), "first"));
  BOOST_TEST(created.team() == "ash-rovers");
  // Under a random id it is a new command, for a team that exists.
  const auto again = league.ask(new_team("Ash Rovers"));
  BOOST_TEST_REQUIRE(!again.has_value());
  BOOST_TEST(again.error().code == ALREADY_EXISTS);
  BOOST_TEST(!again.error().text.empty());
  BOOST_TEST(code_of(league.ask(TeamCreate{})) == INVALID_ARGUMENT);

  // One of them leads the team manager's partition.
  for (const uint32_t node : {1U, 2U, 3U}) {
    cluster.kill(node);
    BOOST_TEST(accepted(league.ask(new_team("Ash Rovers"), "first")).team() == "ash-rovers");
    accepted(league.ask(new_team("Birch " + std::to_string(node))));
    cluster.start(node);
    cluster.require_healthy();
  }
  const Teams teams = accepted(league.ask(all_teams()));
  BOOST_TEST(teams.teams_size() == 4);

  auto impatient = accepted(
    connect_with({.config = cluster.config_file(), .timeout = std::chrono::milliseconds{200}}));
  for (const uint32_t node : {1U, 2U, 3U})
    cluster.kill(node);
  BOOST_TEST(code_of(impatient.ask(new_team("Cedar"))) == DEADLINE_EXCEEDED);
  BOOST_TEST(code_of(connect_with({cluster.config_file()})) == UNAVAILABLE);
}

BOOST_AUTO_TEST_CASE(a_token_gives_the_rights_of_its_account_and_no_more) {
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  sign_up(cluster, "chief", "operator");
  auto owner = accepted(connect_with({cluster.config_file()}));
  accepted(owner.ask(new_team("Ash")));

  auto viewer = accepted(connect_with({cluster.config_file(), sign_up(cluster, "fan", "viewer")}));
  BOOST_TEST(accepted(viewer.ask(all_teams())).teams_size() == 1);
  BOOST_TEST(code_of(viewer.ask(new_team("Birch"))) == FORBIDDEN);
  BOOST_TEST(code_of(connect_with({cluster.config_file(), "not-a-token"})) == UNAUTHENTICATED);
}

BOOST_AUTO_TEST_CASE(a_cluster_with_tls_is_reached_from_another_machine_with_a_certificate) {
  const work_folder certs;
  const auto made = run(certs, {"certs", "--out", certs / "c", "--nodes", "1", "--client", "app",
                                "--cluster", "trial"});
  BOOST_TEST_REQUIRE(made.status == 0, made.err);
  const nodes::tls_files own{certs / "c/ca.pem", certs / "c/client-app.pem",
                             certs / "c/client-app.key"};
  real_cluster cluster{{.nodes = 1,
                        .replicas = 1,
                        .cluster_lines = "  tls {\n    ca = \"" + own.ca.string()
                                         + "\"\n    certificate = \"" + certs / "c/node-1.pem"
                                         + "\"\n    key = \"" + certs / "c/node-1.key"
                                         + "\"\n  }\n",
                        .client = own}};
  cluster.start_all();
  // On another machine the node's data directory does not exist.
  auto text = read_file(cluster.config_file());
  text.insert(text.find(cluster.data_directory(1).string()), certs / "elsewhere");
  client_options options{certs / "remote.conf"};
  write_file(options.config, text);
  BOOST_TEST(code_of(connect_with(options)) == INVALID_ARGUMENT);

  options.certificate = own.certificate;
  options.key = own.key;
  BOOST_TEST(accepted(accepted(connect_with(options)).ask(new_team("Ash"))).team() == "ash");
}

BOOST_AUTO_TEST_CASE(a_single_server_is_reached_but_never_started) {
  const work_folder folder;
  const auto file = folder / "single.conf";
  write_file(file, "touchline {\n  data-directory = \"data\"\n}\n");
  BOOST_TEST(code_of(connect_with({file})) == UNAVAILABLE);
  BOOST_TEST(!std::filesystem::exists(folder / "data"));

  const auto node = accepted(nodes::embedded_node::start(*nodes::read_configuration(file), true));
  BOOST_TEST(accepted(accepted(connect_with({file})).ask(new_team("Ash"))).team() == "ash");
  BOOST_TEST(code_of(connect_with({folder / "missing.conf"})) == INVALID_ARGUMENT);
  BOOST_TEST(code_of(connect_with({.config = file, .timeout = {}})) == INVALID_ARGUMENT);
}
