// How the request for a linearizable read travels from the public client to a leader.
#include <boost/test/unit_test.hpp>

#include "actors/runtime/local_messages.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/forecasts.hpp"
#include "nodes/cluster/peers/network.hpp"
#include "nodes/cluster/peers/peer_actor.hpp"
#include "nodes/cluster/peers/wire_origin.hpp"
#include "server/league_application.hpp"
#include "tests/support/cluster/real_cluster.hpp"
#include "touchline/client.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include <chrono>
#include <memory>
#include <string>

using namespace touchline;

namespace {

/// What a connection does with a message: it is either sent or refused.
struct forwarding {
  std::string sent_body;
  answer refused;
};

/// Gives a message with the linearizable flag to a connection to a node of `version`.
template <class Message>
forwarding forward_linearizable(const std::string& version, Message message) {
  actors::register_message_types();
  cluster::register_cluster_types();
  caf::actor_system_config config;
  caf::actor_system system{config};
  const caf::scoped_actor owner{system};
  const caf::scoped_actor self{system};
  auto environment = std::make_shared<cluster::peer_environment>();
  environment->time = &actors::system_clock();
  environment->owner = owner;
  cluster::peer_identity leader;
  leader.node = 2;
  leader.version = version;
  const auto connection = system.spawn<cluster::peer_actor>(environment, leader, caf::actor{self});

  header head;
  head.to = "team-manager/town";
  head.is_linearizable = true;
  message.set_league("town");
  self->send(connection, head, message);
  forwarding out;
  self->receive([&](const cluster::wire_batch& x) { out.sent_body = x.messages.at(0).body; },
                [&](const answer& x) { out.refused = x; },
                caf::after(std::chrono::minutes{1}) >> [] {});
  self->send_exit(connection, caf::exit_reason::user_shutdown);
  self->wait_for(connection);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_current_leader_gets_the_flag_and_the_unchanged_read) {
  TeamList received;
  BOOST_TEST_REQUIRE(received.ParseFromString(forward_linearizable("0.3.0", TeamList{}).sent_body));
  BOOST_TEST(cluster::take_linearizable(received));
  BOOST_TEST(!cluster::take_linearizable(received));
  TeamList plain;
  plain.set_league("town");
  BOOST_TEST(received.SerializeAsString() == plain.SerializeAsString());
}

BOOST_AUTO_TEST_CASE(a_read_is_not_sent_to_a_leader_that_would_ignore_the_flag) {
  const auto outcome = forward_linearizable("0.2.0", TeamList{});
  BOOST_TEST(outcome.sent_body.empty());
  BOOST_TEST(outcome.refused.code == UNSUPPORTED);
  BOOST_TEST(outcome.refused.text.text()
             == "The older version on node 2 does not support linearizable reads. Upgrade that "
                "node first.");
}

BOOST_AUTO_TEST_CASE(a_command_reaches_an_older_leader_without_the_flag) {
  TeamCreate plain;
  plain.set_league("town");
  BOOST_TEST(forward_linearizable("0.2.0", TeamCreate{}).sent_body == plain.SerializeAsString());
}

BOOST_AUTO_TEST_CASE(the_public_client_reads_with_a_consistency) {
  testing::real_cluster nodes{{.nodes = 1, .replicas = 1}};
  nodes.start_all();
  auto connected = client::connect(league_application(), {nodes.config_file()});
  BOOST_TEST_REQUIRE(connected.has_value());
  auto& league = connected.value();
  TeamCreate create;
  create.set_league("town");
  create.set_name("Ash");
  BOOST_TEST(league.ask(create).has_value());
  TeamList list;
  list.set_league("town");
  BOOST_TEST(league.read(list, read_consistency::linearizable).value().teams_size() == 1);

  // Only the linearizable forecast is unsupported, which shows that the flag arrives.
  ForecastGet forecast;
  forecast.set_league("town");
  forecast.set_season("2099-00");
  BOOST_TEST(league.read(forecast, read_consistency::leader).error().code == NOT_FOUND);
  BOOST_TEST(league.read(forecast, read_consistency::linearizable).error().code == UNSUPPORTED);
}
