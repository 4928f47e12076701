// One end of a connection, with the test as the other end.
#include "nodes/cluster/peers/peer_actor.hpp"

#include "actors/runtime/local_messages.hpp"
#include "messages/league/clubs/teams.hpp"
#include "nodes/cluster/peers/network.hpp"

#include <boost/test/unit_test.hpp>

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <thread>

using namespace touchline;
using namespace touchline::cluster;

namespace {

constexpr uint32_t a_program = 0;
constexpr uint32_t a_node = 2;

caf::actor_system_config& with_types(caf::actor_system_config& config) {
  actors::register_message_types();
  register_cluster_types();
  return config;
}

/// The end that was called, in a process with one partition.
struct called_end {
  caf::actor_system_config config;
  caf::actor_system system{with_types(config)};
  actors::router routes{1};
  caf::scoped_actor owner{system};
  caf::scoped_actor other_end{system};
  caf::actor connection;
  uint64_t last = 0;

  explicit called_end(uint32_t caller) {
    auto environment = std::make_shared<peer_environment>();
    environment->routes = &routes;
    environment->time = &actors::system_clock();
    environment->owner = owner;
    environment->unguarded_ms = actors::system_clock().steady_ms();
    peer_identity who;
    who.node = caller;
    connection = system.spawn<peer_actor>(environment, who, caf::actor{other_end});
  }

  called_end(const called_end&) = delete;
  called_end& operator=(const called_end&) = delete;

  ~called_end() {
    other_end->send_exit(connection, caf::exit_reason::user_shutdown);
    other_end->wait_for(connection);
  }

  /// From now on the partition is an actor that ends with its first command.
  caf::actor lead_with_one_that_ends() {
    auto partition = system.spawn([](caf::event_based_actor* self) {
      return caf::behavior{[self](const header&, const TeamUpdate&) { self->quit(); }};
    });
    routes.set(0, partition);
    return partition;
  }

  /// The next answer that the other end gets after it has sent a command.
  std::optional<answer> ask(const std::string& id) {
    TeamUpdate update;
    update.set_league("probe");
    update.set_team("rovers");
    wire_message command{{}, number_of<TeamUpdate>, update.SerializeAsString()};
    command.head.to = "team-manager/probe";
    command.head.id = id;
    command.head.request = ++last;
    wire_batch batch;
    batch.number = last;
    batch.messages.push_back(command);
    other_end->send(connection, batch);
    std::optional<answer> out;
    for (bool is_silent = false; !out && !is_silent;)
      other_end->receive(
        [&](const wire_batch& x) {
          if (!x.answers.empty())
            out = x.answers.front();
        },
        [](wire_receipt) {}, caf::after(std::chrono::seconds{10}) >> [&] { is_silent = true; });
    return out;
  }

  void is_told_to_send_again(const std::string& id) {
    const auto told = ask(id).value_or(answer{});
    BOOST_TEST(told.id == id);
    BOOST_TEST(told.request == last);
    BOOST_TEST(told.code == UNAVAILABLE);
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(a_command_whose_receiver_ends_is_refused_and_the_connection_lives_on) {
  for (auto caller : {a_program, a_node}) {
    called_end x{caller};
    for (const auto* id : {"first", "second"}) {
      x.lead_with_one_that_ends();
      x.is_told_to_send_again(id);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_command_for_a_receiver_that_has_ended_is_refused) {
  for (auto caller : {a_program, a_node}) {
    called_end x{caller};
    // The routes learn of an end a moment later.
    auto partition = x.lead_with_one_that_ends();
    x.owner->send_exit(partition, caf::exit_reason::kill);
    x.owner->wait_for(partition);
    x.is_told_to_send_again("first");
    x.is_told_to_send_again("second");
  }
}

BOOST_AUTO_TEST_CASE(a_question_is_given_up_in_its_time_also_after_a_slow_handshake) {
  caf::actor_system_config config;
  caf::actor_system system{with_types(config)};
  const caf::scoped_actor owner{system};
  const caf::scoped_actor gateway{system};
  auto environment = std::make_shared<peer_environment>();
  environment->time = &actors::system_clock();
  environment->owner = owner;
  environment->options.handshake_ms = 60'000;
  environment->options.request_ms = 1;
  auto connection = system.spawn<peer_actor>(environment, wire_hello{}, caf::actor{gateway}, "");
  gateway->receive([&](const wire_hello&) {
    // Longer than a tick of the connection.
    std::this_thread::sleep_for(std::chrono::milliseconds{1'200});
    wire_welcome out;
    out.node = a_node;
    out.connection = gateway;
    return out;
  });
  owner->receive([](const peer_up&) {});
  std::string text;
  owner->request(connection, std::chrono::seconds{10}, peer_request{})
    .receive([&](const Reply& x) { text = x.text(); }, [](const caf::error&) {});
  BOOST_TEST(text == "The request to node 2 timed out.");
  owner->send_exit(connection, caf::exit_reason::user_shutdown);
  owner->wait_for(connection);
}

// A node handles a batch's commands before its requests, so a command in the same batch as a
// sign-in would have the rights from before it.
BOOST_AUTO_TEST_CASE(a_command_does_not_overtake_a_change_of_credentials) {
  // With a window of one message, everything after the first batch is queued.
  for (const size_t window : {64U, 1U}) {
    caf::actor_system_config config;
    // The only worker runs the client to its end before the connection can send anything.
    config.set("caf.scheduler.max-threads", 1);
    caf::actor_system system{with_types(config)};
    const caf::scoped_actor owner{system};
    const caf::scoped_actor node{system};
    auto environment = std::make_shared<peer_environment>();
    environment->time = &actors::system_clock();
    environment->owner = owner;
    environment->options.outbox.window_messages = window;
    peer_identity who;
    who.node = a_node;
    auto connection = system.spawn<peer_actor>(environment, who, caf::actor{node});
    owner->send(connection, news_output{});
    node->receive([](const wire_batch&) {});
    const auto client = system.spawn([connection](caf::event_based_actor* self) {
      for (const auto* token : {"ann", "bob"}) {
        Request sign_in;
        sign_in.mutable_who()->set_token(token);
        sign_in.mutable_who()->set_introduces(true);
        self->send(connection, peer_request{sign_in});
        self->send(connection, header{}, TeamUpdate{});
        self->send(connection, header{}, TeamUpdate{});
      }
    });
    owner->wait_for(client);
    node->send(connection, wire_receipt{1});
    std::string handled;
    while (handled.size() < 6)
      node->receive([&](const wire_batch& x) {
        handled.append(x.messages.size(), 'c').append(x.requests.size(), 'S');
        node->send(connection, wire_receipt{x.number});
      });
    BOOST_TEST(handled == "SccScc");
    owner->send_exit(connection, caf::exit_reason::user_shutdown);
    owner->wait_for(connection);
  }
}
