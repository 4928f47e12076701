// What a reader of the log gets when it asks for digests.
#include <boost/test/unit_test.hpp>

#include "messages/runtime/record.pb.h"
#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/reads/log_follower.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "tests/support/storage/fixtures.hpp"
#include "tests/support/temporary_folder.hpp"

using namespace touchline;

namespace {

Record record_with(uint32_t message, const std::vector<std::string>& events) {
  Record out;
  out.mutable_cause()->set_message(message);
  out.mutable_cause()->set_id("left out");
  out.add_outgoing()->set_body("left out");
  out.mutable_event()->Assign(events.begin(), events.end());
  return out;
}

/// The log of one partition, with an entry for each record.
struct digested_log {
  void add_bytes(const std::string& address, const std::string& record) {
    storage::write_batch change;
    change.append(address, ++positions[address], record);
    const auto data = std::make_shared<std::string>();
    cluster::add_frame(*data, change.encode());
    storage::write_batch entry;
    entry.put_log(cluster::group_of(0), ++end,
                  cluster::encode_entry({1, consensus::entry_type::command, data}));
    BOOST_TEST_REQUIRE(store->commit({&entry, 1}).has_value());
  }

  void add(const std::string& address, const Record& record) {
    add_bytes(address, record.SerializeAsString());
  }

  /// The next batch of at most four digests, with a line for each.
  std::string poll() {
    const auto step = follower.poll().value();
    std::string out;
    for (const auto& x : step.batch.record()) {
      Record record;
      out += x.address() + " #" + std::to_string(x.position()) + ' ';
      if (!record.ParseFromString(x.record())) {
        out += "unreadable\n";
        continue;
      }
      BOOST_TEST(x.record().find("left out") == std::string::npos);
      out += "message " + std::to_string(record.cause().message());
      for (const auto& event : record.event())
        out += " [" + event.substr(0, 1) + ']';
      out += record.ends_entity() ? " deleted\n" : "\n";
    }
    return out;
  }

  testing::temporary_folder folder;
  std::unique_ptr<storage::store> store = storage::test::open_store(folder.path());
  std::map<std::string, uint64_t> positions;
  uint64_t end = 0;
  cluster::log_follower follower{
    [this](const cluster::TailQuery& query) {
      return cluster::merge_tails(query, {cluster::read_tail(*store, query, {{0, end}}, 1)});
    },
    {.limit = 4, .digests = true},
    {{0, 0}}};
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_digest_has_every_event_and_the_place_of_its_last_record, digested_log) {
  add("team/a", record_with(1, {"a", "b"}));
  add("team/a", record_with(2, {"c"}));
  add("team/b", record_with(1, {}));
  add("team/a", record_with(1, {""}));
  add("team/a", record_with(1, {}));
  BOOST_TEST(poll()
             == "team/a #2 message 2 [c]\n"
                "team/b #1 message 1\n"
                "team/a #4 message 1 [a] [b] []\n");
  BOOST_TEST(poll() == "");
}

BOOST_FIXTURE_TEST_CASE(a_deletion_is_not_merged_with_a_later_creation, digested_log) {
  auto deletion = record_with(1, {});
  deletion.set_ends_entity(true);
  add("team/a", deletion);
  add("team/a", record_with(1, {"a"}));
  BOOST_TEST(poll() == "team/a #1 message 1 deleted\nteam/a #2 message 1 [a]\n");
}

BOOST_FIXTURE_TEST_CASE(an_unreadable_record_stays_unreadable_and_spoils_no_other, digested_log) {
  auto cut = record_with(1, {"b"}).SerializeAsString();
  cut.pop_back();
  add("team/a", record_with(1, {"a"}));
  add_bytes("team/a", cut);
  BOOST_TEST(poll() == "team/a #1 message 1 [a]\nteam/a #2 unreadable\n");
}

BOOST_FIXTURE_TEST_CASE(digests_beyond_either_limit_wait_for_the_next_batch, digested_log) {
  add("team/a", record_with(1, {std::string(cluster::max_tail_bytes, 'a')}));
  for (uint32_t message = 1; message <= 5; ++message)
    add("team/a", record_with(message, {}));
  BOOST_TEST(poll() == "team/a #1 message 1 [a]\n");
  BOOST_TEST(poll().ends_with("team/a #5 message 4\n"));
  BOOST_TEST(poll() == "team/a #6 message 5\n");
}
