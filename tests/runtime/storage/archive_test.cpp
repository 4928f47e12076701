// Records that move into compressed blocks, the index of their ids, and entities that are deleted.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "storage/archive/archive_layout.hpp"
#include "storage/streams/record_facts.hpp"
#include "tests/runtime/storage/subjects.hpp"
#include "tests/support/storage/archived_records.hpp"

#include <random>
#include <string>
#include <vector>

using namespace touchline::storage;
using namespace touchline::storage::test;

namespace {

/// Appends the commands "c-FIRST" to "c-LAST", and returns their records.
std::vector<std::string> add_commands(store& target, const std::string& address,
                                      std::uint64_t first, std::uint64_t last,
                                      std::int64_t handled_ms = 0) {
  std::vector<std::string> records;
  write_batch batch;
  for (auto position = first; position <= last; ++position) {
    const auto id = "c-" + std::to_string(position);
    records.push_back(record_with({.flow = id, .command = id, .handled_ms = handled_ms}));
    batch.append(address, position, records.back());
    batch.put_command(address, id, position);
  }
  value_of(commit(target, batch));
  return records;
}

void add_ending(store& target, const std::string& address, std::uint64_t position) {
  auto batch = record_batch(address, position,
                            record_with({.flow = "end", .command = "end", .ends_entity = true}));
  batch.put_command(address, "end", position);
  value_of(commit(target, batch));
}

std::vector<std::uint64_t> positions_of_flow(const store& source, const std::string& address,
                                             const std::string& flow) {
  std::vector<std::uint64_t> found;
  for (const auto& range : value_of(source.find_flow(flow, 1'000)))
    for (auto position = range.first; range.address == address && position <= range.last;
         ++position)
      if (const auto record = value_of(source.read_record(address, position));
          record && facts_of(*record).flow == flow)
        found.push_back(position);
  return found;
}

std::uint64_t command_position(const store& source, const std::string& address,
                               const std::string& id) {
  return value_of(source.find_command(address, id)).value_or(0);
}

} // namespace

BOOST_AUTO_TEST_SUITE(archive)

BOOST_AUTO_TEST_CASE_TEMPLATE(archived_records_read_as_before, Subject, subjects) {
  Subject subject;
  auto* target = subject.open();
  const auto records = add_commands(*target, "team/a", 1, 300);
  add_commands(*target, "team/b", 1, 1);
  const std::string state(5'000, 's');
  write_batch snapshot;
  snapshot.put_snapshot("team/a", 256, state);
  value_of(commit(*target, snapshot));
  const auto bytes_before = bytes_of(rows_of(*target));

  archive_pass(*target, small_steps());
  target = subject.open();

  const auto rows = rows_of(*target);
  BOOST_TEST(count_of(rows, table::streams) == 0U);
  BOOST_TEST(count_of(rows, table::commands) == 0U);
  BOOST_TEST(count_of(rows, table::archive) > 10U);
  BOOST_TEST(bytes_of(rows) < bytes_before / 3);
  BOOST_TEST(records_of(*target, "team/a") == records);
  BOOST_TEST(value_of(target->last_position("team/a")) == 300U);
  BOOST_TEST(
    (value_of(target->addresses("team/", {}, 5)) == std::vector<std::string>{"team/a", "team/b"}));
  BOOST_TEST((value_of(target->addresses({}, "team/a", 1)) == std::vector<std::string>{"team/b"}));
  const auto read
    = value_of(target->read_snapshot("team/a")).value_or(touchline::storage::snapshot{});
  BOOST_TEST(read.position == 256U);
  BOOST_TEST(read.bytes == state);
  for (std::uint64_t position = 1; position <= 300; ++position) {
    const auto id = "c-" + std::to_string(position);
    BOOST_TEST(value_of(target->read_record("team/a", position)).value_or("")
               == records[position - 1]);
    BOOST_TEST(command_position(*target, "team/a", id) == position);
    BOOST_TEST(positions_of_flow(*target, "team/a", id) == std::vector{position});
  }
  BOOST_TEST(command_position(*target, "team/b", "c-2") == 0U);
  BOOST_TEST(!value_of(target->read_record("team/a", 301)).has_value());
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_stream_continues_after_its_archive, Subject, subjects) {
  Subject subject;
  auto& target = *subject.open();
  auto records = add_commands(target, "team/a", 1, 40);
  archive_pass(target, small_steps());
  BOOST_TEST(
    (commit(target, record_batch("team/a", 42, "x")).error().code == error_code::out_of_order));
  std::ranges::copy(add_commands(target, "team/a", 41, 45), std::back_inserter(records));
  // Pages of every size cross the borders between blocks, and between the two tables.
  for (std::size_t page = 1; page <= 46; ++page) {
    std::vector<std::string> read;
    for (read_progress at{1, false}; !at.at_end;) {
      const auto before = read.size();
      at = value_of(target.read_stream("team/a", at.next_position, {page, 1'000'000},
                                       [&read](std::uint64_t, std::string_view record) {
                                         read.emplace_back(record);
                                         return true;
                                       }));
      BOOST_TEST(read.size() - before == std::min(page, records.size() - before));
      BOOST_TEST(at.at_end == (read.size() == records.size()));
    }
    BOOST_TEST(read == records);
  }
}

BOOST_AUTO_TEST_CASE(only_cold_records_are_archived) {
  memory_store target;
  auto request = small_steps();
  request.everything = false;
  request.options.after_ms = 1'000;
  const auto unarchived_at = [&](std::int64_t now_ms) {
    request.now_ms = now_ms;
    archive_pass(target, request);
    return count_of(rows_of(target), table::streams);
  };
  add_commands(target, "team/a", 1, 100, 0);
  BOOST_TEST(unarchived_at(999) == 100U);
  // A busy entity keeps its last block.
  add_commands(target, "team/a", 101, 101, 5'500);
  BOOST_TEST(unarchived_at(5'999) == 101U);
  const auto left = unarchived_at(6'000);
  BOOST_TEST((left > 0U && left < 20U));
  BOOST_TEST(unarchived_at(6'500) == 0U);

  // One more record is not worth rewriting a block for, until much later.
  add_commands(target, "team/b", 1, 8, 0);
  BOOST_TEST(unarchived_at(10'000) == 0U);
  const auto blocks = count_of(rows_of(target), table::archive);
  add_commands(target, "team/b", 9, 9, 10'000);
  BOOST_TEST(unarchived_at(69'999) == 1U);
  BOOST_TEST(unarchived_at(70'000) == 0U);
  BOOST_TEST(count_of(rows_of(target), table::archive) == blocks);
}

BOOST_AUTO_TEST_CASE(a_late_answer_that_overtakes_a_step_is_found) {
  memory_store target;
  auto asked
    = record_batch("team/a", 1, record_with({.flow = "f", .command = "ask", .is_deferred = true}));
  asked.put_command("team/a", "ask", 1);
  value_of(commit(target, asked));
  const auto step = value_of(target.plan_archiving(small_steps()));
  auto answered = record_batch("team/a", 2, record_with({.flow = "f", .late_commands = {"ask"}}));
  answered.put_command("team/a", "ask", 2);
  value_of(commit(target, answered));
  value_of(commit(target, step.batch));
  BOOST_TEST(command_position(target, "team/a", "ask") == 2U);
  archive_pass(target, small_steps());
  BOOST_TEST(count_of(rows_of(target), table::commands) == 0U);
  BOOST_TEST(command_position(target, "team/a", "ask") == 2U);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_flow_is_found_before_and_after_archiving, Subject, subjects) {
  Subject subject;
  auto& target = *subject.open();
  const auto add = [&target](const std::string& address, std::uint64_t position) {
    value_of(commit(target, record_batch(address, position, record_with({.flow = "goal"}))));
  };
  add_commands(target, "team/a", 1, 3'000);
  add("team/a", 3'001);
  BOOST_TEST(positions_of_flow(target, "team/a", "goal") == std::vector<std::uint64_t>{3'001});
  add("stats/a", 1);
  archive_pass(target, small_steps());
  add("stats/a", 2);
  BOOST_TEST(positions_of_flow(target, "team/a", "goal") == std::vector<std::uint64_t>{3'001});
  BOOST_TEST((positions_of_flow(target, "stats/a", "goal") == std::vector<std::uint64_t>{1, 2}));
  BOOST_TEST(value_of(target.find_flow("goal", 3)).size() == 2U);
  BOOST_TEST(value_of(target.find_flow("unknown", 3)).empty());
  BOOST_TEST((target.find_flow("goal", 2).error().code == error_code::too_large));
}

BOOST_AUTO_TEST_CASE(the_index_of_recent_flows_gives_up_at_its_limit) {
  const auto record = record_with({.flow = "goal"});
  std::uint64_t rows = 1'000;
  const auto source = [&](std::string_view after, const stream_row_visitor& visit) {
    for (std::uint64_t position = 1; position <= rows; ++position)
      if (const key_buffer key{"team/a", position};
          key.view() > after && !visit(key.view(), record))
        break;
    return result<void>{};
  };
  recent_flows flows{1'000};
  std::vector<record_range> found;
  BOOST_TEST(!value_of(flows.find("goal", rows, source, 500, found)));
  BOOST_TEST(flows.size_bytes() == 0U);
  rows = 100;
  BOOST_TEST(value_of(flows.find("goal", rows, source, 500, found)));
  BOOST_TEST(found.size() == 100U);
}

BOOST_AUTO_TEST_CASE(ids_expire_and_their_records_stay) {
  memory_store target;
  auto records = add_commands(target, "team/a", 1, 100, 1'000);
  std::ranges::copy(add_commands(target, "team/a", 101, 110, 5'000), std::back_inserter(records));
  auto request = small_steps();
  request.expires_ids = true;
  request.now_ms = 1'000'000;
  archive_pass(target, request);
  BOOST_TEST(command_position(target, "team/a", "c-1") == 1U);

  request.options.keep_ids_ms = request.now_ms - 2'000;
  archive_pass(target, request);
  BOOST_TEST(command_position(target, "team/a", "c-1") == 0U);
  BOOST_TEST(command_position(target, "team/a", "c-100") == 0U);
  BOOST_TEST(value_of(target.find_flow("c-100", 10)).empty());
  BOOST_TEST(command_position(target, "team/a", "c-101") == 101U);
  BOOST_TEST(count_of(rows_of(target), table::index) == 1U + 10U);

  request.now_ms += 4'000;
  archive_pass(target, request);
  BOOST_TEST(count_of(rows_of(target), table::index) == 1U);
  BOOST_TEST(records_of(target, "team/a") == records);

  add_commands(target, "team/a", 111, 111, request.now_ms);
  archive_pass(target, request);
  BOOST_TEST(command_position(target, "team/a", "c-111") == 111U);
  request.now_ms *= 3;
  archive_pass(target, request);
  BOOST_TEST(command_position(target, "team/a", "c-111") == 0U);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_deleted_entity_leaves_only_its_tombstone, Subject, subjects) {
  Subject subject;
  auto& target = *subject.open();
  add_commands(target, "team/ab", 1, 5);
  archive_pass(target, small_steps());
  const auto others = rows_of(target);
  add_commands(target, "team/a", 1, 200);
  archive_pass(target, small_steps());
  add_commands(target, "team/a", 201, 300);
  write_batch rest;
  rest.put_snapshot("team/a", 256, "state");
  rest.set_deadline("team/a", 7);
  rest.put_dead_letter("team/a@9", "letter");
  rest.set_outbox("team/a", 300);
  value_of(commit(target, rest));
  add_ending(target, "team/a", 301);

  // Its messages have not all been acknowledged.
  BOOST_TEST(archive_pass(target, small_steps()));
  BOOST_TEST(records_of(target, "team/a").size() == 301U);
  rest.clear();
  rest.clear_outbox("team/a");
  value_of(commit(target, rest));

  const auto is_gone = [&target] {
    return records_of(target, "team/a").empty() && value_of(target.last_position("team/a")) == 0
           && !value_of(target.read_record("team/a", 300))
           && command_position(target, "team/a", "c-7") == 0
           && command_position(target, "team/a", "c-300") == 0
           && value_of(target.addresses({}, {}, 1)) == std::vector<std::string>{"team/ab"};
  };
  BOOST_TEST(archive_pass(target, small_steps()));
  BOOST_TEST(is_gone());
  BOOST_TEST(!archive_pass(target, small_steps(), [&] { BOOST_TEST(is_gone()); }));

  auto rows = rows_of(target);
  BOOST_TEST(rows.erase({table::tombstones, "team/a"}) == 1U);
  BOOST_TEST((rows == others));
  const auto listed = value_of(target.tombstones({}, 5));
  BOOST_TEST_REQUIRE(listed.size() == 1U);
  BOOST_TEST(listed[0].position == 301U);
  BOOST_TEST(facts_of(listed[0].bytes).command == "end");
  BOOST_TEST(listed[0].bytes.find(event_text) == std::string::npos);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_stream_can_continue_after_a_tombstone, Subject, subjects) {
  Subject subject;
  auto& target = *subject.open();
  add_commands(target, "team/a", 1, 70);
  archive_pass(target, small_steps());
  add_ending(target, "team/a", 71);
  archive_pass(target, small_steps());
  // Before the old rows have been erased.
  const auto records = add_commands(target, "team/a", 72, 90);
  for (int pass = 0; pass < 3; ++pass) {
    BOOST_TEST(records_of(target, "team/a") == records);
    BOOST_TEST(command_position(target, "team/a", "c-72") == 72U);
    BOOST_TEST(command_position(target, "team/a", "c-70") == 0U);
    BOOST_TEST(value_of(target.addresses({}, {}, 5)).size() == 1U);
    archive_pass(target, small_steps());
  }
  BOOST_TEST(count_of(rows_of(target), table::streams) == 0U);
}

// As a replica does that has fallen behind: it copies the content while that changes, and then
// applies the log from where the copy began.
BOOST_AUTO_TEST_CASE_TEMPLATE(a_copy_during_archiving_and_deletion_catches_up, Subject, subjects) {
  for (unsigned seed = 0; seed < Subject::affordable_histories; ++seed) {
    std::mt19937 random{seed};
    memory_store source;
    std::vector<write_batch> log;
    std::map<std::string, std::uint64_t> ends;
    auto request = small_steps();
    const auto change = [&] {
      const auto address = "team/" + std::to_string(random() % 4);
      auto& end = ends[address];
      const auto last = value_of(source.read_record(address, end));
      write_batch batch;
      if (random() % 3 == 0 || (last && facts_of(*last).ends_entity)) {
        auto step = value_of(source.plan_archiving(request));
        request.cursor = step.at_end ? "" : step.next_cursor;
        batch = std::move(step.batch);
      } else {
        const auto id = "c-" + std::to_string(++end);
        batch.append(address, end,
                     record_with({.flow = id, .command = id, .ends_entity = random() % 25 == 0}));
        batch.put_command(address, id, end);
      }
      value_of(commit(source, batch));
      log.push_back(value_of(write_batch::decode(batch.encode())));
    };
    for (int i = 0; i < 100; ++i)
      change();
    log.clear();
    Subject subject;
    auto& copy = *subject.open();
    for (content_piece piece; !piece.at_end;) {
      piece = value_of(source.copy_content(request.filter, piece.next_cursor, {12, 100'000}));
      value_of(commit(copy, value_of(write_batch::decode(piece.batch.encode()))));
      for (auto changes = random() % 12; changes > 0; --changes)
        change();
    }
    for (std::span rest{log}; !rest.empty();) {
      const auto together = std::min<std::size_t>(rest.size(), 1 + random() % 9);
      value_of(copy.commit(rest.first(together)));
      rest = rest.subspan(together);
    }
    BOOST_TEST((rows_of(copy) == rows_of(source)), "seed " << seed);
  }
}

BOOST_AUTO_TEST_CASE(a_missing_or_damaged_block_is_reported_and_others_are_archived) {
  memory_store target;
  add_commands(target, "team/a", 1, 100);
  add_commands(target, "team/b", 1, 3);
  archive_pass(target, small_steps());
  write_batch harm;
  harm.erase_row(table::archive, key_buffer{"team/a", 1}.view());
  harm.put_row(table::archive, key_buffer{"team/b", 1}.view(), "not a block of records");
  harm.add_sealed(write_batch::operation::verb::put, table::streams, key_buffer{"team/b", 4}.view(),
                  "not a sealed value");
  value_of(commit(target, harm));
  for (const auto* address : {"team/a", "team/b"})
    BOOST_TEST((target.read_stream(address, 1, {}, [](auto, auto) { return true; }).error().code
                == error_code::damaged));
  add_commands(target, "team/c", 1, 3);
  const auto step = value_of(target.plan_archiving(small_steps()));
  BOOST_TEST(step.damage.size() == 1U);
  BOOST_TEST(step.records == 3U);
}

BOOST_AUTO_TEST_SUITE_END()
