// A node that archives its records while it runs.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/archive_messages.hpp"
#include "actors/runtime/partitions/archiver.hpp"
#include "storage/streams/record_facts.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/eventually.hpp"

#include <caf/scoped_actor.hpp>

using namespace touchline;
using namespace touchline::testing;

namespace {

int64_t archived(test_node& node) {
  return node.runtime().metrics().archived_records->value();
}

int64_t committed(test_node& node) {
  return node.runtime().metrics().records->value();
}

actors::runtime_options archiving_after(int64_t after_ms) {
  auto options = test_node::quick_options();
  options.archive.after_ms = after_ms;
  options.archive.block_bytes = 2'000;
  return options;
}

} // namespace

BOOST_AUTO_TEST_CASE(storage_reads_the_fields_that_a_record_has) {
  Record record;
  record.set_position(9);
  record.mutable_cause()->set_id("command");
  record.mutable_cause()->set_correlation("flow");
  record.set_command_hash(7);
  record.set_deferred(true);
  record.add_late_answer()->set_id("first");
  record.add_late_answer()->set_id("second");
  record.set_handled_ms(1'700'000'000'000);
  record.set_ends_entity(true);
  const auto bare = record.SerializeAsString();
  record.add_event("event");
  record.add_outgoing()->set_body("message");
  record.add_timer()->set_name("timer");
  const auto bytes = record.SerializeAsString();

  const auto facts = storage::facts_of(bytes);
  BOOST_TEST(facts.command == "command");
  BOOST_TEST(facts.flow == "flow");
  BOOST_TEST(facts.is_deferred);
  BOOST_TEST((facts.late_commands == std::vector<std::string_view>{"first", "second"}));
  BOOST_TEST(facts.handled_ms == record.handled_ms());
  BOOST_TEST(facts.ends_entity);
  BOOST_TEST(storage::without_content(bytes) == bare);
}

BOOST_AUTO_TEST_CASE(every_partition_owns_its_rows_of_the_index) {
  for (uint32_t partitions = 1; partitions <= 256; ++partitions)
    for (uint32_t i = 0; i < partitions; ++i)
      BOOST_REQUIRE_EQUAL(actors::partition_of(actors::index_owner_of(i, partitions), partitions),
                          i);
}

BOOST_AUTO_TEST_CASE(an_archived_command_is_still_recognised_after_a_restart) {
  test_node node{archiving_after(5)};
  std::vector<answer> first;
  for (int i = 0; i < 20; ++i)
    first.push_back(node.ask("c-" + std::to_string(i), team_create("Club " + std::to_string(i))));
  BOOST_TEST_REQUIRE(node.settle());
  const auto before = node.records("team-manager/en");
  BOOST_TEST_REQUIRE(eventually([&] { return archived(node) == committed(node); }));
  node.restart();

  for (size_t i = 0; i < first.size(); ++i) {
    const auto again = node.ask("c-" + std::to_string(i), team_create("Club " + std::to_string(i)));
    BOOST_TEST(again.repeated);
    BOOST_TEST(again.position == first[i].position);
    BOOST_TEST(again.body == first[i].body);
  }
  BOOST_TEST(node.ask("c-3", team_create("Another")).code == CONFLICT);
  BOOST_TEST(node.records("team-manager/en").size() == before.size());
  BOOST_TEST(node.ask("new", team_create("Another")).position == before.size() + 1);
}

BOOST_AUTO_TEST_CASE(a_command_takes_effect_again_once_its_id_has_expired) {
  auto options = archiving_after(5);
  options.archive.keep_ids_ms = 50;
  test_node node{options};
  BOOST_TEST_REQUIRE(node.ask("c", team_create("First")).ok());
  BOOST_TEST_REQUIRE(node.settle());
  node.restart();
  BOOST_TEST_REQUIRE(eventually(
    [&] { return !node.runtime().store().find_command("team-manager/en", "c").value(); }));
  BOOST_TEST(node.ask("c", team_create("Second")).ok());
}

BOOST_AUTO_TEST_CASE(a_partition_archives_everything_on_request) {
  test_node node{archiving_after(3'600'000)};
  BOOST_TEST_REQUIRE(node.ask("c", team_create("First")).ok());
  BOOST_TEST_REQUIRE(node.settle());
  const auto archive_all = [&node](ErrorCode expected) {
    const caf::scoped_actor self{node.runtime().routes().at(0)->home_system()};
    for (uint32_t i = 0; i < node.runtime().routes().partitions(); ++i)
      self->request(node.runtime().routes().at(i), std::chrono::seconds{30}, actors::archive_all{})
        .receive([expected](const answer& x) { BOOST_TEST(x.code == expected); },
                 [](const caf::error& x) { BOOST_ERROR(to_string(x)); });
  };
  BOOST_TEST_REQUIRE(eventually([&] { return node.runtime().routes().uses_archive(); }));
  node.runtime().routes().set_uses_archive(false);
  archive_all(UNSUPPORTED);
  BOOST_TEST(archived(node) == 0);
  node.runtime().routes().set_uses_archive(true);
  archive_all(OK);
  BOOST_TEST(archived(node) == committed(node));
}
