// Deleting entities and tenants, on a real node and in simulated clusters with faults.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/deletion.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/records/state_replay.hpp"
#include "nodes/records/tenant_addresses.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/kit/kit_application.hpp"
#include "tests/support/temporary_folder.hpp"
#include "touchline/testing.hpp"

namespace {

using namespace touchline;
using namespace std::chrono_literals;

/// The tenant of counter/shop/till is "shop".
struct shop_policy final : access_policy {
  std::string tenant_of(std::string_view address) const override {
    const auto key = address.substr(address.find('/') + 1);
    return kind_of(address) == "counter" && key.find('/') != std::string_view::npos
             ? std::string{key.substr(0, key.find('/'))}
             : std::string{};
  }
};

/// Deletes itself when it gives everything away.
struct closing_counter : kit::counter {
  using kit::counter::decide;

  static decided<event> decide(const state& before, const kit::Give& x, const header& head) {
    auto result = kit::counter::decide(before, x, head);
    if (result && x.amount() == before.total())
      result->delete_entity();
    return result;
  }
};

application shops() {
  application app{"kit", kit_messages()};
  app.entity<closing_counter>().entity<kit::flawed>().entity<kit::alarm>();
  app.extend<access_policy>(std::make_shared<shop_policy>());
  return app;
}

kit::Give give(const std::string& key, const std::string& to, int64_t amount) {
  kit::Give x;
  x.set_key(key);
  x.set_to(to);
  x.set_amount(amount);
  return x;
}

EntityDelete deletion_of(const std::string& kind, const std::string& key) {
  EntityDelete x;
  x.set_kind(kind);
  x.set_key(key);
  return x;
}

struct shop_node {
  shop_node() {
    BOOST_TEST_REQUIRE(nodes::install(shops()).value_or("") == "");
    restart();
  }

  void restart() {
    client.reset();
    access.reset();
    nodes::configuration config;
    config.data_directory = folder.path() / "data";
    config.runtime.partitions = 4;
    config.runtime.tick_ms = 10;
    config.runtime.snapshot_every = 2;
    access = nodes::embedded_access::start(config).value();
    client.emplace(access->system(), access->routes(), actors::system_clock());
  }

  template <class Message>
  answer ask(Message message, const std::string& id = {}) {
    return client->ask(id.empty() ? std::to_string(++commands) : id, std::move(message));
  }

  int64_t total(const std::string& key) {
    BOOST_TEST(access->settle(30'000));
    kit::Get get;
    get.set_key(key);
    kit::Counter reply;
    BOOST_TEST(reply.ParseFromString(ask(get).body));
    return reply.total();
  }

  bool has_tombstone(const std::string& address) const {
    return access->store().read_tombstone(address).value().has_value();
  }

  void await_tombstone(const std::string& address) const {
    BOOST_TEST_REQUIRE(testing::eventually([&] { return has_tombstone(address); }));
  }

  testing::temporary_folder folder;
  std::unique_ptr<nodes::embedded_access> access;
  std::optional<actors::client> client;
  int commands = 0;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(only_the_deleting_command_can_be_repeated, shop_node) {
  BOOST_TEST(ask(kit::add("ann", 5), "old").ok());
  const auto first = ask(give("ann", "bob", 5), "last");
  BOOST_TEST(first.ok());
  const auto check = [&] {
    const auto again = ask(give("ann", "bob", 5), "last");
    BOOST_TEST((again.ok() && again.repeated && again.position == first.position));
    BOOST_TEST(ask(kit::add("ann", 5), "old").code == NOT_FOUND);
    BOOST_TEST(ask(kit::add("ann", 1)).text.find("has been deleted") != std::string::npos);
    BOOST_TEST(total("ann") == 0);
    BOOST_TEST(total("bob") == 5);
  };
  check();
  await_tombstone("counter/ann");
  check();
  restart();
  check();
  BOOST_TEST(access->store().last_position("counter/ann").value() == 0u);
  BOOST_TEST(!access->store().read_snapshot("counter/ann").value().has_value());
}

BOOST_FIXTURE_TEST_CASE(a_deleted_entity_leaves_memory, shop_node) {
  ask(kit::add("ann", 5));
  BOOST_TEST(ask(deletion_of("counter", "ann")).ok());
  BOOST_TEST(
    testing::eventually([this] { return access->node().runtime().active_entities() == 0; }));
}

BOOST_FIXTURE_TEST_CASE(late_messages_are_acknowledged_and_dropped, shop_node) {
  ask(kit::add("ann", 1));
  ask(kit::add("bob", 100));
  BOOST_TEST(ask(deletion_of("counter", "ann")).ok());
  for (int i = 0; i < 20; ++i)
    client->post("late/" + std::to_string(i), give("bob", "ann", 1), [](const answer&) {});
  client->finish();
  BOOST_TEST(total("bob") == 80);
  await_tombstone("counter/ann");
  BOOST_TEST(total("ann") == 0);
  BOOST_TEST(access->store().last_position("counter/ann").value() == 0u);
  BOOST_TEST(access->store().dead_letters({}, 1).value().empty());
}

BOOST_FIXTURE_TEST_CASE(open_commands_are_refused_and_timers_are_cancelled, shop_node) {
  kit::Wait wait;
  wait.set_key("x");
  wait.set_after_ms(3'600'000);
  answer waited;
  client->post("wait", wait, [&waited](const answer& x) { waited = x; });
  BOOST_TEST(testing::eventually([this] {
    return access->settle(30'000) && !access->store().deadlines({}, 1).value().empty();
  }));
  BOOST_TEST(ask(deletion_of("alarm", "x")).ok());
  client->finish();
  BOOST_TEST(waited.code == NOT_FOUND);
  BOOST_TEST(access->settle(30'000));
  BOOST_TEST(access->store().deadlines({}, 1).value().empty());
}

BOOST_FIXTURE_TEST_CASE(what_cannot_be_deleted_is_refused, shop_node) {
  BOOST_TEST(ask(deletion_of("counter", "nobody")).code == NOT_FOUND);
  BOOST_TEST(ask(kit::add("nobody", 1)).ok());
  BOOST_TEST(ask(deletion_of("nothing", "x")).code == NOT_FOUND);
  BOOST_TEST(ask(deletion_of("audit", "cluster")).code == INVALID_ARGUMENT);

  access->node().runtime().routes().set_uses_archive(false);
  BOOST_TEST(ask(deletion_of("counter", "nobody")).code == UNSUPPORTED);
  BOOST_TEST(ask(give("nobody", "bob", 1)).code == UNSUPPORTED);
  BOOST_TEST(nodes::delete_tenant(*access, "shop").error().code == UNSUPPORTED);
  BOOST_TEST(total("nobody") == 1);
}

BOOST_FIXTURE_TEST_CASE(a_deleted_tenant_gets_no_new_entities_until_it_is_reopened, shop_node) {
  constexpr int tills = 12;
  for (int i = 0; i < tills; ++i)
    ask(kit::add("shop/" + std::to_string(i), 1));
  ask(kit::add("shop2/0", 100));
  BOOST_TEST(nodes::delete_tenant(*access, "shop").value() == size_t{tills});
  BOOST_TEST(nodes::delete_tenant(*access, "shop").value() == 0u);
  BOOST_TEST(has_tombstone("counter/shop/0"));
  restart();
  for (int i = 0; i < 2 * tills; ++i) {
    const auto key = "shop/" + std::to_string(i);
    BOOST_TEST(ask(kit::add(key, 1)).text.text() == "The tenant shop has been deleted.");
    BOOST_TEST(ask(give("shop2/0", key, 1)).ok());
  }
  BOOST_TEST(total("shop2/0") == 100 - 2 * tills);
  BOOST_TEST(nodes::addresses_of_tenant(access->store(), "shop").value().empty());

  BOOST_TEST(nodes::reopen_tenant(*access, "shop").has_value());
  BOOST_TEST(ask(kit::add("shop/new", 1)).ok());
  BOOST_TEST(ask(kit::add("shop/0", 1)).code == NOT_FOUND);
  // A deletion that continues after a restore leaves the restored tenant alone.
  BOOST_TEST(nodes::erase_closed_tenant(*access, "shop").value() == 0u);
  BOOST_TEST(total("shop/new") == 1);
}

BOOST_AUTO_TEST_CASE(deletion_survives_crashes_and_failover) {
  for (uint64_t seed = 1; seed <= 8; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      testing::simulation cluster{shops(), seed};
      cluster.ask(kit::add("ann", 5)).value();
      cluster.ask<kit::Set>("key: 'x' timer { name: 'a' after_ms: 86400000 }").value();
      cluster.ask(give("ann", "bob", 5)).value();
      cluster.ask(deletion_of("alarm", "x")).value();
      cluster.ask(kit::add("bob", 2)).value();
      cluster.ask(give("bob", "ann", 1)).value();
      BOOST_TEST(cluster.ask(kit::add("ann", 1)).error().code == NOT_FOUND);
      cluster.run_for(48h);
      for (const auto& problem : cluster.finish())
        BOOST_ERROR(problem);
      BOOST_TEST(cluster.state<closing_counter>("ann").total() == 0);
      BOOST_TEST(cluster.state<closing_counter>("bob").total() == 6);
      BOOST_TEST(cluster.state<closing_counter>("x").total() == 0);
    }
}
