// Backups of entities that are deleted, and loaded again, between two backups or during one.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "storage/lmdb/lmdb_store.hpp"
#include "tests/support/backup/backed_up_store.hpp"

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::testing;

namespace {

const std::string ash = "team/en/ash";
const std::string elm = "team/de/elm";
const std::string oak = "team/en/oak";

auto sending(const std::string& to) {
  return [to](Record& x) { x.add_outgoing()->set_to(to); };
}

auto sent_by(const std::string& from, uint64_t position) {
  return [from, position](Record& x) {
    x.mutable_cause()->clear_id();
    x.mutable_cause()->set_from(from);
    x.mutable_cause()->set_sequence(sequence_of(position, 0));
  };
}

/// "TOMBSTONE/LAST": the positions of an entity's tombstone and of its last record.
std::string extent(const storage::store& from, const std::string& address) {
  return std::to_string(tombstone_position(from, address)) + '/'
         + std::to_string(succeeded(from.last_position(address)));
}

size_t rows_in(const storage::store& from, const std::string& address) {
  return succeeded(from.copy_content([&](auto x) { return x == address; }, {}, {}))
    .batch.operations()
    .size();
}

std::string outbox_of(const storage::store& from) {
  std::string out;
  for (const auto& x : succeeded(from.outbox({}, 10)))
    out.append(x.address).append("@").append(std::to_string(x.lowest_position));
  return out;
}

} // namespace

BOOST_FIXTURE_TEST_CASE(a_restore_has_the_entity_before_its_deletion_and_its_tombstone_after,
                        backed_up_store) {
  write(ash, 10);
  write(ash, 20);
  write(elm, 20);
  back_up();
  remove(ash, 30);
  BOOST_TEST(back_up().entities() == 1u);
  BOOST_TEST(back_up().entities() == 0u);
  const auto after = restore();
  BOOST_TEST(extent(*after, ash) == "3/0");
  BOOST_TEST(rows_in(*after, ash) == 1u);
  BOOST_TEST(succeeded(after->read_tombstone(ash)).value().bytes
             == succeeded(store.read_tombstone(ash)).value().bytes);
  BOOST_TEST(restored.records == 1u);
  BOOST_TEST(restored.deleted == 1u);
  const auto before = restore(29);
  BOOST_TEST(extent(*before, ash) == "0/2");
  BOOST_TEST(succeeded(before->find_command(ash, ash + "-2")).value_or(0) == 2u);
  BOOST_TEST(restored.incomplete == 0u);
}

BOOST_FIXTURE_TEST_CASE(an_entity_that_is_loaded_again_continues_after_its_tombstone,
                        backed_up_store) {
  write(ash, 10);
  write(elm, 10);
  write(elm, 20, ending);
  back_up();
  remove(ash, 20);
  write(oak, 10);
  remove(oak, 20);
  for (const auto& address : {ash, elm, oak})
    write(address, 30);
  back_up();
  remove(ash, 40);
  write(ash, 50);
  remove(ash, 60);
  write(ash, 70);
  back_up();
  for (const auto is_merged : {false, true}) {
    if (is_merged)
      merge({.count = 3});
    for (const auto& address : {ash, elm, oak}) {
      BOOST_TEST(extent(*restore(), address) == extent(store, address));
      BOOST_TEST(extent(*restore(25), address) == "2/0");
      BOOST_TEST(extent(*restore(35), address) == "2/3");
    }
    BOOST_TEST(extent(*restore(15), ash) == "0/1");
    BOOST_TEST(extent(*restore(15), oak) == "0/0");
    BOOST_TEST(!succeeded(restore()->find_command(ash, ash + "-1")).has_value());
  }
}

BOOST_FIXTURE_TEST_CASE(the_effects_of_a_deleted_entity_stay, backed_up_store) {
  write(ash, 10);
  back_up();
  write(ash, 20, sending(elm));
  write(elm, 21, sent_by(ash, 2));
  write(oak, 22, sending(elm));
  write(elm, 23, sent_by(oak, 1));
  write(ash, 24);
  remove(ash, 30);
  remove(oak, 30);
  back_up();
  BOOST_TEST(extent(*restore(), elm) == "0/2");
  BOOST_TEST(restored.without_cause == 0u);

  // The records that sent the messages are in no backup, and their positions must not be reused.
  const auto before = restore(25);
  BOOST_TEST(extent(*before, elm) == "0/2");
  BOOST_TEST(extent(*before, ash) == "0/2");
  BOOST_TEST(extent(*before, oak) == "2/0");
  BOOST_TEST(restored.incomplete == 2u);
  BOOST_TEST(extent(*restore(15), ash) == "0/1");
}

BOOST_FIXTURE_TEST_CASE(messages_to_a_deleted_entity_are_not_sent_again, backed_up_store) {
  write(elm, 10, sending(ash));
  write(ash, 11, sent_by(elm, 1));
  back_up();
  remove(ash, 20);
  write(elm, 25, sending(ash));
  write(ash, 30);
  write(elm, 40, sending(ash));
  back_up();
  BOOST_TEST(outbox_of(*restore(10)) == elm + "@1");
  BOOST_TEST(outbox_of(*restore(29)).empty());
  BOOST_TEST(outbox_of(*restore(35)).empty());
  BOOST_TEST(outbox_of(*restore(40)) == elm + "@3");
  // A sender of the same league was loaded too, with the times of the file.
  write(oak, 5, sending(ash));
  back_up();
  BOOST_TEST(outbox_of(*restore(35)) == oak + "@1");
}

BOOST_FIXTURE_TEST_CASE(the_last_messages_of_an_entity_are_sent_before_it_gets_its_tombstone,
                        backed_up_store) {
  write(ash, 10, [](Record& x) { x.add_timer()->set_due_ms(99); });
  write(ash, 20, [](Record& x) {
    ending(x);
    sending(elm)(x);
  });
  back_up();
  write(elm, 30, sent_by(ash, 2));
  archive_everything(store, partitions);
  back_up();
  const auto waiting = restore(25);
  BOOST_TEST(outbox_of(*waiting) == ash + "@2");
  BOOST_TEST(succeeded(waiting->deadlines({}, 1)).empty());
  BOOST_TEST(!succeeded(waiting->read_snapshot(ash)).has_value());
  BOOST_TEST(extent(*restore(), ash) == "2/0");
}

BOOST_FIXTURE_TEST_CASE(a_record_without_its_cause_is_left_out_after_a_tombstone_too,
                        backed_up_store) {
  remove(ash, 10);
  write(ash, 20, sent_by(elm, 1));
  back_up();
  BOOST_TEST(extent(*restore(), ash) == "1/0");
  BOOST_TEST(restored.without_cause == 1u);
}

BOOST_AUTO_TEST_CASE(an_entity_may_be_deleted_and_loaded_before_any_query_of_a_backup) {
  constexpr size_t record_bytes = 200'000;
  for (const auto is_loaded : {false, true})
    for (int deleted_at = 0, queries = 1; deleted_at < queries; ++deleted_at) {
      backed_up_store x;
      x.write(ash, 10);
      x.back_up();
      // Its records take three replies.
      for (int i = 0; i < 8; ++i)
        x.write(ash, 20, [](Record& r) { r.set_node(std::string(record_bytes, 'n')); });
      queries = 0;
      auto was_copied = false;
      x.back_up([&](uint32_t partition, const StoreQuery& query) {
        if (queries++ == deleted_at) {
          x.remove(ash, 30);
          if (is_loaded)
            x.write(ash, 40);
        }
        auto reply = x.ask(partition, query);
        was_copied = was_copied || (!reply.stream().records().empty() && reply.stream().at_end());
        return reply;
      });
      // The backup has every record that there was when it began, or the tombstone.
      const auto first = extent(*x.restore(), ash);
      BOOST_TEST((first.starts_with("10/") || (was_copied && first == "0/9")), first);
      x.back_up();
      BOOST_TEST(extent(*x.restore(), ash) == (is_loaded ? "10/11" : "10/0"));
    }
}

BOOST_FIXTURE_TEST_CASE(many_entities_and_tombstones_are_paged_and_not_read_again,
                        backed_up_store) {
  constexpr int count = 2'400;
  const auto team = [](int i) { return "team/en/t" + std::to_string(i); };
  for (int i = 0; i < count; ++i)
    write(team(i), 10);
  back_up();
  for (int i = 0; i < count + 200; i += 2)
    write(team(i), 20, ending);
  archive_everything(store, partitions);
  BOOST_TEST(back_up().entities() == count / 2u + 100);
  int records = 0;
  const auto head = back_up([&](uint32_t partition, const StoreQuery& query) {
    auto reply = ask(partition, query);
    records += reply.stream().records_size();
    for (const auto& x : reply.entities().entities())
      records += x.stream().records_size();
    return reply;
  });
  BOOST_TEST(head.entities() == 0u);
  BOOST_TEST(records == 0);
  restore();
  BOOST_TEST(restored.entities == count / 2u);
  BOOST_TEST(restored.deleted == count / 2u + 100);
}

BOOST_FIXTURE_TEST_CASE(a_store_that_lacks_a_backed_up_deletion_is_refused, backed_up_store) {
  write(ash, 10);
  const auto older = store.image();
  remove(ash, 20);
  back_up();
  const auto refused = try_backup([&](uint32_t partition, const StoreQuery& query) {
    return answer_query(*older, query, partition, partitions);
  });
  BOOST_TEST_REQUIRE(!refused.has_value());
  BOOST_TEST(refused.error().text.find("no longer matches") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(an_expiry_drops_the_records_of_entities_that_were_deleted_by_then,
                        backed_up_store) {
  for (const auto& address : {ash, elm, oak})
    write(address, 10);
  back_up();
  remove(ash, 20);
  write(ash, 22);
  remove(elm, 30);
  back_up();
  merge({.count = 2, .earliest_ms = 25});
  BOOST_TEST(series().front().head.records() == 3u);
  BOOST_TEST(extent(*restore(25), ash) == "2/3");
  BOOST_TEST(extent(*restore(25), elm) == "0/1");
  merge({.count = 1, .earliest_ms = 30});
  BOOST_TEST(back_up().entities() == 0u);
  merge({.count = 2});
  BOOST_TEST(series().front().head.records() == 2u);
  BOOST_TEST(series().front().head.earliest_ms() == 30);
  for (const auto& address : {ash, elm, oak})
    BOOST_TEST(extent(*restore(), address) == extent(store, address));
}

BOOST_AUTO_TEST_CASE(restore_beside_and_recover_keep_tombstones) {
  const work_folder folder;
  const auto call = [](std::vector<std::string> line) {
    const auto x = run(work_folder{}, std::move(line));
    BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
  };
  const auto open = [&](const std::string& name) {
    storage::lmdb_options options;
    options.path = folder / name;
    return succeeded(storage::lmdb_store::open(options));
  };
  const std::string gone = "team/gone/ash";
  call({"send", "team.create", "league=x", "name=A", "--id", "a", "--data-dir", folder / "first"});
  // A recovered directory has no log that could contradict what this test writes.
  call({"recover", folder / "first", "--into", folder / "data", "--yes"});
  {
    const auto store = open("data");
    write_record(*store, gone, 10);
    write_record(*store, gone, 20, ending);
    archive_everything(*store, 2);
  }
  call({"backup", folder / "backups", "--data-dir", folder / "data"});
  call({"restore", folder / "backups", "--data-dir", folder / "restored"});
  call({"restore", folder / "backups", "--league", "x", "--beside", folder / "data", "--data-dir",
        folder / "beside"});
  call({"recover", folder / "data", "--into", folder / "recovered", "--yes"});
  for (const auto* name : {"restored", "beside", "recovered"})
    BOOST_TEST(extent(*open(name), gone) == "2/0", name);
  const auto refused = run(work_folder{}, {"restore", folder / "backups", "--league", "gone",
                                           "--data-dir", folder / "no"});
  BOOST_TEST(refused.err.find("The league gone had been deleted by") != std::string::npos,
             refused.err);
}
