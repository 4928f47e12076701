// What a program does not understand of what another version of it has stored.
#include <boost/test/unit_test.hpp>

#include "messages/runtime/record.pb.h"
#include "nodes/records/reading_check.hpp"
#include "storage/streams/memory_store.hpp"

#include <array>

using namespace touchline;
using namespace touchline::nodes;

namespace {

const std::string manager = "team-manager/en";

/// A field with the number 1000, which nothing has.
const std::string newer_part = "\xc2\x3e\x01x";

std::string record_with(uint64_t position, const std::string& event) {
  Record out;
  out.set_position(position);
  out.add_event(event);
  return out.SerializeAsString();
}

void write(storage::memory_store& store, storage::write_batch batch) {
  const std::array batches{std::move(batch)};
  BOOST_TEST_REQUIRE(store.commit(batches).has_value());
}

reading_check check(const storage::store& store) {
  auto out = check_reading(store);
  BOOST_TEST_REQUIRE(out.has_value(), out.error());
  return *out;
}

} // namespace

BOOST_AUTO_TEST_CASE(every_record_of_every_entity_is_read_to_the_first_that_is_not_understood) {
  storage::memory_store store;
  storage::write_batch batch;
  batch.append(manager, 1, record_with(1, ""));
  batch.append("team/en/arsenal-fc", 1, record_with(1, ""));
  write(store, std::move(batch));
  auto fine = check(store);
  BOOST_TEST(fine.entities == 2u);
  BOOST_TEST(fine.records == 2u);
  BOOST_TEST(fine.unreadable == 0u);

  storage::write_batch newer;
  newer.append(manager, 2, record_with(2, newer_part));
  newer.append(manager, 3, record_with(3, newer_part));
  newer.append("team/en/arsenal-fc", 2, "no record");
  newer.append("referee/en/jo", 1, record_with(1, ""));
  write(store, std::move(newer));
  auto found = check(store);
  BOOST_TEST(found.unreadable == 3u);
  const std::vector<std::string> problems{
    "referee/en/jo has an entity type that this program does not support",
    "record 2 of team-manager/en has an event that this program does not recognise",
    "record 2 of team/en/arsenal-fc cannot be parsed"};
  BOOST_TEST(found.problems == problems, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_snapshot_of_a_newer_program_is_a_change_because_it_is_rebuilt) {
  storage::memory_store store;
  storage::write_batch batch;
  batch.append(manager, 1, record_with(1, ""));
  EntitySnapshot snapshot;
  snapshot.set_position(1);
  snapshot.set_state(newer_part);
  batch.put_snapshot(manager, 1, snapshot.SerializeAsString());
  write(store, std::move(batch));
  const auto found = check(store);
  BOOST_TEST(found.problems.empty());
  BOOST_TEST_REQUIRE(found.changes.size() == 1u);
  BOOST_TEST(found.changes.front().address == manager);
  BOOST_TEST(found.changes.front().fields.contains("removed field 1000"));
}
