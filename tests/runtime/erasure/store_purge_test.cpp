// What a purge leaves in a store's files: in the journal, in shared log rows and in free pages.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/erasure/closed_directory.hpp"
#include "storage/purge.hpp"
#include "tests/runtime/erasure/raw_traces.hpp"
#include "tests/support/temporary_folder.hpp"

#include <atomic>
#include <thread>

using namespace touchline;
using namespace touchline::testing;
using storage::write_batch;

namespace {

const std::string secret = "Wren Larkspur";

struct journaled_store {
  journaled_store() {
    options.path = folder.path();
    options.journal_bytes = uint64_t{3} << 20;
    reopen();
  }

  void reopen() {
    store.reset();
    auto opened = storage::lmdb_store::open(options);
    BOOST_TEST_REQUIRE(opened.has_value(), (opened ? "" : opened.error().text));
    store = std::move(*opened);
  }

  bool commit(const write_batch& batch) const { return store->commit({&batch, 1}).has_value(); }

  /// As the writer does it.
  bool journal(const write_batch& batch) const {
    const std::array batches{&batch};
    return store->journal(batches).value_or(false) || commit(batch);
  }

  bool append(const std::string& group, uint64_t index, const std::string& bytes) const {
    write_batch batch;
    batch.put_log(group, index, bytes);
    return journal(batch);
  }

  bool cut(const std::string& group, uint64_t last) const {
    write_batch batch;
    batch.erase_log(group, 1, last);
    return journal(batch);
  }

  std::string entry(const std::string& group, uint64_t index) const {
    std::string out;
    std::ignore = store->read_log(group, index, {}, [&out](uint64_t, std::string_view bytes) {
      out = bytes;
      return false;
    });
    return out;
  }

  void purge() const {
    BOOST_TEST_REQUIRE(files_with(folder.path(), secret) != "");
    BOOST_TEST_REQUIRE(storage::purge(*store).has_value());
    BOOST_TEST(files_with(folder.path(), secret) == "");
  }

  temporary_folder folder;
  storage::lmdb_options options;
  std::unique_ptr<storage::lmdb_store> store;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_journal_is_wiped_and_keeps_its_entries_over_a_restart, journaled_store) {
  for (const auto is_ring : {false, true}) {
    const std::string group = is_ring ? "ring" : "plain";
    write_batch format;
    format.put_meta(is_ring ? storage::ring_row : "other", {});
    BOOST_TEST_REQUIRE(commit(format));
    constexpr uint64_t entries = 100;
    for (uint64_t i = 1; i <= entries; ++i)
      BOOST_TEST_REQUIRE(append(group, i, std::string(40'000, 'x') + secret));
    BOOST_TEST_REQUIRE((append(group, entries + 1, "kept") && cut(group, entries)));
    purge();
    reopen();
    BOOST_TEST_REQUIRE(append(group, entries + 2, "later"));
    reopen();
    BOOST_TEST(entry(group, entries + 1) == "kept");
    BOOST_TEST(entry(group, entries + 2) == "later");
  }
}

BOOST_FIXTURE_TEST_CASE(rows_that_another_group_still_needs_lose_the_cut_entries, journaled_store) {
  // More than one transaction moves.
  constexpr uint64_t rows = 12;
  const std::string large(size_t{1} << 20, 'k');
  for (uint64_t i = 1; i <= rows; ++i) {
    write_batch batch;
    batch.put_log("cut", i, secret);
    batch.put_log("kept", i, large);
    BOOST_TEST_REQUIRE(commit(batch));
  }
  BOOST_TEST_REQUIRE(cut("cut", rows));
  purge();
  reopen();
  BOOST_TEST(!store->log_bounds("cut").value());
  for (uint64_t i = 1; i <= rows; ++i)
    BOOST_TEST((entry("kept", i) == large));
}

BOOST_FIXTURE_TEST_CASE(appends_during_a_purge_are_kept, journaled_store) {
  BOOST_TEST_REQUIRE((append("old", 1, secret) && cut("old", 1)));
  std::atomic<bool> is_done = false;
  uint64_t last = 0;
  std::thread writer{[&] {
    while (!is_done && append("new", last + 1, std::to_string(last + 1)))
      ++last;
  }};
  const auto purged = storage::purge(*store);
  is_done = true;
  writer.join();
  BOOST_TEST(purged.has_value());
  BOOST_TEST(files_with(folder.path(), secret) == "");
  reopen();
  BOOST_TEST_REQUIRE(last > 0U);
  for (uint64_t i = 1; i <= last; ++i)
    BOOST_TEST_REQUIRE(entry("new", i) == std::to_string(i));
}

// The old values pass through the heap, from which LMDB takes the copy's pages.
BOOST_FIXTURE_TEST_CASE(the_copy_has_neither_free_pages_nor_stale_memory, journaled_store) {
  for (const auto& word : {secret, std::string{"other"}}) {
    write_batch batch;
    for (size_t i = 1; i <= 300; ++i) {
      std::string value;
      for (size_t j = 0; j < i * 4; ++j)
        value += word;
      batch.put_snapshot("team/" + std::to_string(i), 1, value);
    }
    BOOST_TEST_REQUIRE(commit(batch));
  }
  purge();
}

BOOST_FIXTURE_TEST_CASE(a_purge_without_room_for_the_copy_fails, journaled_store) {
  options.compaction.reserve_bytes = uint64_t{1} << 60;
  reopen();
  BOOST_TEST((storage::purge(*store).error().code == storage::error_code::disk_full));
}

BOOST_FIXTURE_TEST_CASE(a_closed_directory_is_cleaned_but_never_created, journaled_store) {
  BOOST_TEST_REQUIRE((append("0", 1, secret) && append("0", 2, "kept") && cut("0", 1)));
  store.reset();
  options.journal_bytes = 0;
  BOOST_TEST(nodes::clean_closed_directory(options).has_value());
  BOOST_TEST(files_with(folder.path(), secret) == "");
  reopen();
  BOOST_TEST(entry("0", 2) == "kept");

  options.path /= "missing";
  BOOST_TEST(!nodes::clean_closed_directory(options));
  BOOST_TEST(!std::filesystem::exists(options.path));
}

BOOST_FIXTURE_TEST_CASE(an_old_copy_keeps_what_only_its_log_or_a_received_snapshot_has,
                        journaled_store) {
  write_batch logged;
  logged.append("cluster/b", 1, "only in the log");
  logged.append("cluster/account", 1, secret);
  auto frames = std::make_shared<std::string>();
  cluster::add_frame(*frames, logged.encode());
  write_batch received;
  received.append("a", 1, "only in a piece");
  const std::vector<consensus::server> members{{1, consensus::server_role::voter}};
  const cluster::pending_install install{{5, 1, {1, members}}, 5, 1};

  auto batch = cluster::newborn_rows("0", members);
  batch.put_meta(cluster::partitions_row, "2");
  batch.put_log("0", 2, cluster::encode_entry({1, consensus::entry_type::command, frames}));
  batch.put_staged("0", 7, secret);
  batch.put_staged("1", 1, received.encode());
  batch.put_replica("1", cluster::install_field, cluster::encode_install(install));
  batch.put_replica("1", cluster::snapshot_field, cluster::encode_snapshot(install.point));
  BOOST_TEST_REQUIRE(commit(batch));
  store.reset();

  Erasure erasure;
  erasure.set_tenant("u12");
  erasure.add_entities("cluster/account");
  const auto erased = nodes::erase_in_closed_directory(options, {&erasure, 1});
  BOOST_TEST_REQUIRE(erased.has_value(), (erased ? "" : erased.error().text));
  BOOST_TEST(files_with(folder.path(), secret) == "");
  reopen();
  BOOST_TEST(store->read_record("cluster/b", 1).value().value_or("") == "only in the log");
  BOOST_TEST(store->read_record("a", 1).value().value_or("") == "only in a piece");
  const auto state = cluster::read_replica_state(*store, "0").value();
  BOOST_TEST(state.applied == 2U);
  BOOST_TEST(state.stored.first_index == 3U);
  BOOST_TEST(state.stored.snapshot.value_or(consensus::snapshot_point{}).members.voters() == 1U);
}
