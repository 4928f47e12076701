// Which revisions a cluster or a standalone directory uses before and after `upgrade finish`.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/membership/map_revisions.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/schema.hpp"
#include "nodes/cluster/peers/wire_origin.hpp"
#include "nodes/command_line/commands/upgrade_refusals.hpp"
#include "storage/archive/compression.hpp"

#include <algorithm>

using namespace touchline;
using namespace touchline::cluster;

namespace {

constexpr uint32_t partitions = 3;

Node node_of(uint32_t id) {
  Node x;
  x.set_id(id);
  x.set_port(7'000 + id);
  x.set_hosts(true);
  return x;
}

/// A node whose program was built with this Touchline release.
Node rebuilt(Node x) {
  x.set_runtime_revision(current_runtime_revision);
  return x;
}

std::string stored_schema_at(revision_pair in_use) {
  return storage::compress(schema_at(in_use).SerializeAsString());
}

bool uses(const ClusterMap& map, uint32_t application, uint32_t runtime) {
  return revisions_in_use(map) == revision_pair{application, runtime};
}

} // namespace

BOOST_AUTO_TEST_CASE(a_new_revision_waits_for_the_last_node_and_for_the_operator) {
  for (const uint32_t before : {1U, 2U}) {
    BOOST_TEST_INFO_SCOPE("from revision " << before);
    // As the release wrote it.
    auto map = newborn_map("trial", 3, partitions, node_of(1), "key");
    for (const uint32_t id : {2U, 3U})
      map = with_node(std::move(map), node_of(id), false).value();
    map.clear_revision();
    map.set_messages(before == 1 ? 0 : 149);
    for (auto& node : *map.mutable_node())
      node.set_version(before == 1 ? "0.1.0" : "0.2.0");
    Node upgraded;
    for (uint32_t id = 1; id <= 3; ++id) {
      upgraded = *find_node(map, id);
      upgraded.set_version("0.3.0");
      auto early = with_finished_upgrade(map, upgraded);
      BOOST_TEST_REQUIRE(!early.has_value());
      BOOST_TEST(early.error().text.starts_with("Node " + std::to_string(id)));
      map = *with_node(std::move(map), upgraded, false);
      BOOST_TEST(finished_revision(map) == before);
      BOOST_TEST(required_revision(map) <= before);
    }
    map = with_finished_upgrade(map, upgraded).value();
    BOOST_TEST(finished_revision(map) == 3U);
    BOOST_TEST(required_revision(map) == 3U);
    BOOST_TEST(with_finished_upgrade(map, upgraded)->version() == map.version());
  }
}

BOOST_AUTO_TEST_CASE(a_standalone_directory_waits_for_the_operator_from_revision_4_on) {
  for (const auto* version : {"0.2.0", "0.3.0"}) {
    auto self = node_of(1);
    self.set_version(version);
    auto map = newborn_map({}, 1, partitions, self, "key");
    self.set_version("0.4.0");
    map = with_node(map, self, false).value();
    BOOST_TEST(standalone_revision(map) == 3U);
    BOOST_TEST(standalone_revision(with_finished_upgrade(map, self).value()) == 4U);
  }
}

BOOST_AUTO_TEST_CASE(a_new_cluster_uses_its_founders_revision_and_rejects_older_nodes) {
  auto founder = node_of(1);
  founder.set_version("0.3.0");
  const auto map = newborn_map("trial", 3, partitions, founder, "key");
  BOOST_TEST(finished_revision(map) == 3U);
  BOOST_TEST(required_revision(map) == 3U);
}

namespace {

/// The revisions of an application that began on Touchline 0.3, with the league's version numbers.
struct younger_application {
  younger_application() {
    install_revisions({{1, "0.0.0", touchline_0_3}, {2, "0.2.0", touchline_0_3}});
  }
  younger_application(const younger_application&) = delete;
  younger_application& operator=(const younger_application&) = delete;
  ~younger_application() { install_revisions(nodes::installed_application().revisions); }

  static Node running(uint32_t id, const std::string& version) {
    auto x = node_of(id);
    x.set_version(version);
    x.set_messages(1'000);
    return x;
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(another_applications_first_upgrade_is_gated_until_it_is_finished,
                        younger_application) {
  auto map = newborn_map("trial", 3, partitions, running(1, "0.1.0"), "key");
  // Node 2 joins, both are upgraded, both are rolled back, and both are upgraded again.
  for (const auto* version : {"0.1.0", "0.2.0", "0.1.0", "0.2.0"})
    for (const uint32_t id : {2U, 1U}) {
      map = with_node(std::move(map), running(id, version), false).value();
      BOOST_TEST(finished_revision(map) == 1U);
      BOOST_TEST(required_revision(map) == 1U);
    }
  const auto mixed = with_node(map, running(2, "0.1.0"), false).value();
  BOOST_TEST(!with_finished_upgrade(mixed, running(1, "0.2.0")).has_value());
  map = with_finished_upgrade(map, running(1, "0.2.0")).value();
  BOOST_TEST(finished_revision(map) == 2U);
  BOOST_TEST(required_revision(map) == 2U);
}

BOOST_AUTO_TEST_CASE(only_touchline_0_1_does_not_send_the_origin_of_commands) {
  BOOST_TEST(!carries_origin(1));
  BOOST_TEST(carries_origin(2));
  const younger_application installed;
  BOOST_TEST(carries_origin(1));
}

BOOST_FIXTURE_TEST_CASE(an_application_keeps_the_runtime_features_that_its_cluster_uses,
                        younger_application) {
  for (const auto* cluster : {"trial", ""}) {
    BOOST_TEST_INFO_SCOPE("cluster '" << cluster << "'");
    auto map = newborn_map(cluster, 3, partitions, rebuilt(running(1, "0.1.0")), "key");
    const auto upgraded = rebuilt(running(1, "0.2.0"));
    map = with_node(std::move(map), upgraded, false).value();
    BOOST_TEST(uses(map, 1, current_runtime_revision));
    BOOST_TEST(uses(with_finished_upgrade(map, upgraded).value(), 2, current_runtime_revision));
  }
}

BOOST_FIXTURE_TEST_CASE(the_schema_shows_which_runtime_features_release_0_4_used,
                        younger_application) {
  auto map = newborn_map("trial", 3, partitions, running(1, "0.1.0"), "key");
  BOOST_TEST(uses(map, 1, touchline_0_3), "release 0.3.0 stores no schema");
  map.set_schema(stored_schema_at({1, touchline_0_3}));
  BOOST_TEST(uses(map, 1, touchline_0_3));
  map.set_schema(stored_schema_at({1, touchline_0_4}));
  BOOST_TEST(uses(map, 1, touchline_0_4));
  // Release 0.4.0 marks these messages as removed when an application declares a revision.
  map.set_schema(
    storage::compress(merge_schemas(schema_at({1, touchline_0_4}), schema_at({1, touchline_0_3}))
                        .SerializeAsString()));
  BOOST_TEST(uses(map, 1, touchline_0_4));
}

BOOST_FIXTURE_TEST_CASE(a_new_runtime_waits_for_every_node_and_for_the_operator,
                        younger_application) {
  auto map = newborn_map("trial", 3, partitions, running(1, "0.2.0"), "key");
  map = with_node(std::move(map), running(2, "0.2.0"), false).value();
  map.set_schema(stored_schema_at({2, touchline_0_4}));
  const auto first = rebuilt(running(1, "0.2.0"));
  map = with_node(std::move(map), first, false).value();
  const auto early = with_finished_upgrade(map, first);
  BOOST_TEST_REQUIRE(!early.has_value());
  BOOST_TEST(early.error().text.starts_with("Node 2"));
  map = with_node(std::move(map), rebuilt(running(2, "0.2.0")), false).value();
  BOOST_TEST(uses(map, 2, touchline_0_4));
  BOOST_TEST(features_awaiting_upgrade(revisions_in_use(map)).has_value());
  map = with_finished_upgrade(map, first).value();
  BOOST_TEST(uses(map, 2, current_runtime_revision));
  BOOST_TEST(!features_awaiting_upgrade(revisions_in_use(map)).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_single_server_keeps_a_revision_that_release_0_4_used_at_once,
                        younger_application) {
  const auto founded = newborn_map({}, 1, partitions, running(1, "0.1.0"), "key");
  const auto upgraded = rebuilt(running(1, "0.2.0"));
  BOOST_TEST(standalone_revision(with_node(founded, upgraded, false).value()) == 1U);
  const auto used = with_node(founded, running(1, "0.2.0"), false).value();
  BOOST_TEST(standalone_revision(used) == 2U);
  BOOST_TEST(standalone_revision(with_node(used, upgraded, false).value()) == 2U);
}

BOOST_AUTO_TEST_CASE(the_check_tells_additions_from_parts_that_would_stop_working) {
  auto founder = node_of(1);
  founder.set_version("0.3.0");
  auto map = newborn_map("trial", 3, partitions, founder, "key");
  const std::string message = "the message charge.create";
  auto found = nodes::find_upgrade_refusals(map, 0);
  BOOST_TEST(found.faults.empty());
  BOOST_TEST(std::ranges::count(found.additions, message) == 1);
  BOOST_TEST(nodes::find_upgrade_refusals(map, 1).faults.size() == 1U, "open workflows would stop");

  // As if the running version had the message, and the new one had given it a `since`.
  map.set_schema(stored_schema_at({4, touchline_0_3}));
  found = nodes::find_upgrade_refusals(map, 0);
  BOOST_TEST(std::ranges::count(found.additions, message) == 0);
  BOOST_TEST(std::ranges::any_of(
    found.faults, [&](const auto& x) { return x.find(message) != std::string::npos; }));
}

BOOST_AUTO_TEST_CASE(the_check_finds_data_and_nodes_that_the_program_would_reject) {
  auto self = node_of(1);
  describe_program(self);
  const auto map = newborn_map("trial", 3, partitions, self, "key");
  const auto faults_after = [&map](const auto& change) {
    auto changed = map;
    change(changed);
    return nodes::find_upgrade_refusals(changed, 0).faults.size();
  };
  BOOST_TEST(faults_after([](auto&) {}) == 0U);
  BOOST_TEST(faults_after([](auto& x) { x.set_revision(current_revision() + 1); }) == 1U);
  BOOST_TEST(faults_after([](auto& x) { x.set_runtime_revision(current_runtime_revision + 1); })
             == 1U);
  BOOST_TEST(faults_after([](auto& x) { x.mutable_node(0)->set_version("0.3.0"); }) == 1U);
}
