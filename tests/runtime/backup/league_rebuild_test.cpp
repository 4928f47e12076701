// A league that is built from its records: whatever the clocks said, nothing was handled that was
// not sent, and what waits is sent again.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/record.pb.h"
#include "nodes/backup/restore/entity_rebuild.hpp"
#include "nodes/backup/restore/league_rebuild.hpp"
#include "nodes/records/stored_flows.hpp"
#include "storage/streams/memory_store.hpp"

#include <map>
#include <vector>

using namespace touchline;
using namespace touchline::nodes;

namespace {

const std::string ash = "team/en/ash";
const std::string elm = "team/en/elm";
const std::string manager = "team-manager/en";

/// Streams that a test writes, with dead letters.
class written_records final : public league_records {
public:
  std::map<std::string, std::vector<Record>> streams;
  std::vector<std::string> letters;

  Record& add(const std::string& address, int64_t handled_ms) {
    auto& stream = streams[address];
    auto& x = stream.emplace_back();
    x.set_position(stream.size());
    x.set_handled_ms(handled_ms);
    x.mutable_cause()->set_id("command-" + std::to_string(stream.size()));
    return x;
  }

  /// The record with which a message is handled that was the first of the sender's record.
  Record& handle(const std::string& address, int64_t handled_ms, const std::string& from,
                 uint64_t position) {
    auto& x = add(address, handled_ms);
    x.mutable_cause()->clear_id();
    x.mutable_cause()->set_from(from);
    x.mutable_cause()->set_sequence(sequence_of(position, 0));
    return x;
  }

  tl::expected<bool, std::string> next_entity(std::string& address) override {
    at_ = is_begun_ ? std::next(at_) : streams.begin();
    is_begun_ = true;
    is_read_ = false;
    if (at_ == streams.end())
      return false;
    address = at_->first;
    return true;
  }

  tl::expected<bool, std::string> next_records(BackupEntity& out) override {
    out.Clear();
    for (auto& x : at_->second)
      out.add_record(x.SerializeAsString());
    return !std::exchange(is_read_, true);
  }

  tl::expected<bool, std::string> next_letter(BackupLetter& out) override {
    if (letters.empty())
      return false;
    out.set_id(letters.back());
    out.set_letter("letter");
    letters.pop_back();
    return true;
  }

private:
  std::map<std::string, std::vector<Record>>::iterator at_;
  bool is_begun_ = false;
  bool is_read_ = false;
};

void send(Record& from, const std::string& to) {
  from.add_outgoing()->set_to(to);
}

struct built {
  explicit built(written_records& from, int64_t until_ms) {
    rebuild_request what;
    what.until_ms = until_ms;
    auto done = rebuild_league(from, what, store, notes);
    BOOST_TEST_REQUIRE(done.has_value(), done.error());
    facts = *done;
  }

  uint64_t records(const std::string& address) const { return *store.last_position(address); }

  storage::memory_store store;
  storage::memory_store notes;
  rebuilt_league facts;
};

} // namespace

BOOST_AUTO_TEST_CASE(what_followed_from_a_later_message_is_left_out_whatever_the_clocks_said) {
  written_records from;
  from.add(ash, 1'000);
  send(from.add(ash, 5'000), elm);
  // The clock of this node is four seconds behind.
  send(from.handle(elm, 1'100, ash, 2), manager);
  from.add(elm, 1'200);
  from.add(manager, 900);
  from.handle(manager, 1'300, elm, 1);
  from.add(manager, 1'400);
  built league{from, 2'000};
  BOOST_TEST(league.records(ash) == 1u);
  BOOST_TEST(league.records(elm) == 0u);
  BOOST_TEST(league.records(manager) == 1u);
  BOOST_TEST(league.facts.records == 2u);
  BOOST_TEST(league.facts.entities == 2u);
  BOOST_TEST(league.facts.without_cause == 4u);
  BOOST_TEST(league.store.outbox({}, 10)->empty());
  BOOST_TEST(!*league.store.find_command(manager, "command-3"));
  BOOST_TEST(league.store.find_command(manager, "command-1")->value() == 1u);
  BOOST_TEST(league.store.read_snapshot(manager)->value().position == 1u);
}

BOOST_AUTO_TEST_CASE(a_message_that_nobody_had_handled_is_on_its_way_again) {
  written_records from;
  send(from.add(ash, 1'000), elm);
  send(from.add(ash, 1'010), manager);
  send(from.add(ash, 1'020), elm);
  from.handle(elm, 1'030, ash, 1);
  from.handle(elm, 1'040, ash, 3);
  from.handle(manager, 1'050, ash, 2);
  {
    built league{from, 1'060};
    BOOST_TEST(league.store.outbox({}, 10)->empty());
  }
  written_records again;
  again.streams = from.streams;
  built league{again, 1'030};
  auto marks = *league.store.outbox({}, 10);
  BOOST_TEST_REQUIRE(marks.size() == 1u);
  BOOST_TEST(marks[0].address == ash);
  BOOST_TEST(marks[0].lowest_position == 2u);
}

BOOST_AUTO_TEST_CASE(a_dead_letter_is_there_from_when_it_was_set_aside_to_when_it_was_handled) {
  auto there_at = [](int64_t moment) {
    written_records from;
    from.add(ash, 1'000);
    from.add(ash, 1'010).set_dead_letter(ash + "@2");
    from.add(ash, 1'020).mutable_cause()->set_id("retry/2/1/77");
    from.letters = {ash + "@2", elm + "@1"};
    built league{from, moment};
    return league.store.dead_letters({}, 10)->size();
  };
  BOOST_TEST(there_at(1'005) == 0u);
  BOOST_TEST(there_at(1'015) == 1u);
  BOOST_TEST(there_at(1'025) == 0u);
}

BOOST_AUTO_TEST_CASE(a_record_that_is_missing_or_no_record_is_refused) {
  written_records from;
  from.add(ash, 1'000).set_position(2);
  storage::memory_store store;
  storage::memory_store notes;
  auto built = rebuild_league(from, {}, store, notes);
  BOOST_TEST_REQUIRE(!built.has_value());
  BOOST_TEST(built.error() == "Record 1 of team/en/ash is damaged.");
}

BOOST_AUTO_TEST_CASE(timers_and_used_deadlines_are_those_of_the_records_that_stay) {
  const auto set_timer = [](Record& record, const char* name, int64_t due_ms) {
    auto& timer = *record.add_timer();
    timer.set_name(name);
    timer.set_due_ms(due_ms);
  };
  const auto fire = [&](Record& record, const char* name, int64_t deadline_ms) {
    record.mutable_cause()->set_id("deadline/" + std::to_string(deadline_ms));
    record.set_used_deadline_ms(deadline_ms);
    set_timer(record, name, 0);
  };
  // Elm's second timer fires after a message that Ash sends later than the moment of the restore.
  const auto write = [&](written_records& to) {
    send(to.add(ash, 9'000), elm);
    auto& first = to.add(elm, 1'000);
    set_timer(first, "a", 2'000);
    set_timer(first, "b", 2'000);
    fire(to.add(elm, 2'000), "a", 2'000);
    to.handle(elm, 2'001, ash, 1);
    fire(to.add(elm, 2'002), "b", 2'001);
  };
  const auto snapshot_of = [](const storage::store& store) {
    EntitySnapshot out;
    BOOST_TEST_REQUIRE(out.ParseFromString(store.read_snapshot(elm)->value().bytes));
    return out;
  };

  written_records from;
  write(from);
  const built shortened{from, 3'000};
  const auto snapshot = snapshot_of(shortened.store);
  BOOST_TEST(snapshot.used_deadline_ms() == 2'000);
  BOOST_TEST_REQUIRE(snapshot.timer_size() == 1);
  BOOST_TEST(snapshot.timer(0).name() == "b");
  const auto deadlines = *shortened.store.deadlines({}, 10);
  BOOST_TEST_REQUIRE(deadlines.size() == 1u);
  BOOST_TEST(deadlines[0].deadline_ms == 2'001u);
  BOOST_TEST(shortened.store.find_command(elm, "deadline/2000")->has_value());
  BOOST_TEST(!shortened.store.find_command(elm, "deadline/2001")->has_value());
}
