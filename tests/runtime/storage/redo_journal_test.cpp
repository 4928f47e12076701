// The journal: what is in it is found written, whatever ended the process, and damage is not
// served.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "storage/journal/redo_journal.hpp"
#include "tests/support/storage/fixtures.hpp"

#include <fstream>
#include <map>
#include <random>
#include <string>

using namespace touchline::storage;
using namespace touchline::storage::test;
namespace fs = std::filesystem;

namespace {

constexpr std::size_t journal_bytes = std::size_t{64} << 10;

std::unique_ptr<lmdb_store> open_with_journal(const fs::path& path,
                                              std::uint64_t bytes = journal_bytes) {
  auto options = options_for(path);
  options.journal_bytes = bytes;
  return value_of(lmdb_store::open(options));
}

storage_error refusal_to_open(const fs::path& path) {
  auto options = options_for(path);
  options.journal_bytes = journal_bytes;
  auto store = lmdb_store::open(options);
  BOOST_TEST_REQUIRE(!store);
  return store.error();
}

write_batch entry_batch(const std::string& group, std::uint64_t index, const std::string& bytes) {
  write_batch batch;
  batch.put_log(group, index, bytes);
  return batch;
}

bool journal(store& target, const write_batch& batch) {
  const auto* one = &batch;
  return value_of(target.journal({&one, 1}));
}

std::string entry(const store& source, const std::string& group, std::uint64_t index) {
  std::string found;
  value_of(
    source.read_log(group, index, {1, 1'000'000}, [&](std::uint64_t, std::string_view bytes) {
      found = bytes;
      return true;
    }));
  return found;
}

std::uint64_t last_entry(const store& source, const std::string& group) {
  const auto bounds = value_of(source.log_bounds(group));
  return bounds ? bounds->last : 0;
}

/// What is on disk at this moment: what would be there after a power cut, as far as it was synced.
void copy_files(const fs::path& from, const fs::path& to) {
  for (const auto* name : {"data.mdb", "journal"})
    fs::copy_file(from / name, to / name, fs::copy_options::overwrite_existing);
}

void use_as_ring(store& target) {
  write_batch batch;
  batch.put_meta(ring_row, {});
  value_of(commit(target, batch));
}

void flip_byte(const fs::path& file, std::uint64_t offset) {
  std::fstream bytes{file, std::ios::in | std::ios::out | std::ios::binary};
  bytes.seekg(static_cast<std::streamoff>(offset));
  const auto byte = static_cast<char>(bytes.get() ^ 0x20);
  bytes.seekp(static_cast<std::streamoff>(offset));
  bytes.put(byte);
}

} // namespace

BOOST_AUTO_TEST_SUITE(redo_journal_)

BOOST_AUTO_TEST_CASE(what_is_in_the_journal_can_be_read_at_once_and_after_a_restart) {
  const temporary_folder folder;
  {
    auto store = open_with_journal(folder.path());
    BOOST_TEST(journal(*store, entry_batch("1", 1, "one")));
    write_batch vote;
    vote.put_replica("1", "vote", "of term 7");
    BOOST_TEST(journal(*store, vote));
    BOOST_TEST(entry(*store, "1", 1) == "one");
    BOOST_TEST(value_of(store->groups()).size() == 1U);
    BOOST_TEST(value_of(store->statistics()).journal_used_bytes == 2U * redo_journal::block_bytes);
  }
  // With the journal or without one: it is the same store.
  for (const auto bytes : {std::uint64_t{0}, std::uint64_t{journal_bytes}}) {
    auto store = open_with_journal(folder.path(), bytes);
    BOOST_TEST(entry(*store, "1", 1) == "one");
    BOOST_TEST(value_of(store->read_replica("1", "vote")).value_or("") == "of term 7");
    BOOST_TEST(value_of(store->statistics()).log_rows == 0U);
  }
}

BOOST_AUTO_TEST_CASE(a_journal_is_removed_without_its_entries_also_after_a_crash) {
  const temporary_folder folder;
  const temporary_folder crashed;
  {
    auto store = open_store(folder.path());
    value_of(store->add_journal(journal_bytes));
    auto batch = entry_batch("1", 1, "one");
    batch.put_replica("1", "vote", "of term 7");
    BOOST_TEST(journal(*store, batch));
    copy_files(folder.path(), crashed.path());
    value_of(store->remove_journal());
    BOOST_TEST(!journal(*store, entry_batch("1", 2, "two")));
  }
  value_of(open_store(crashed.path())->remove_journal());
  for (const auto& path : {folder.path(), crashed.path()}) {
    BOOST_TEST(!fs::exists(path / "journal"));
    const auto store = open_store(path);
    BOOST_TEST(entry(*store, "1", 1) == "one");
    BOOST_TEST(value_of(store->read_replica("1", "vote")).value_or("") == "of term 7");
  }
}

BOOST_AUTO_TEST_CASE(entries_are_reported_as_expiring_before_a_transaction_copies_them) {
  const temporary_folder folder;
  auto store = open_with_journal(folder.path());
  use_as_ring(*store);
  // Five eighths of the 15 blocks hold nine records.
  for (std::uint64_t index = 1; index <= 12; ++index)
    BOOST_TEST(journal(*store, entry_batch("1", index, "entry")));
  BOOST_TEST(store->expiring_log_index("1") == 3U);
}

BOOST_AUTO_TEST_CASE(entries_that_are_still_needed_move_to_lmdb_when_the_journal_is_full) {
  for (const auto is_ring : {false, true}) {
    const temporary_folder folder;
    auto store = open_with_journal(folder.path());
    if (is_ring)
      use_as_ring(*store);
    for (std::uint64_t i = 1; i <= 50; ++i)
      BOOST_TEST(journal(*store, entry_batch("1", i, "entry " + std::to_string(i))));
    for (std::uint64_t i = 1; i <= 50; ++i)
      BOOST_TEST(entry(*store, "1", i) == "entry " + std::to_string(i));
    BOOST_TEST(value_of(store->statistics()).log_rows > 0U);
    BOOST_TEST((store->expiring_log_index("1") > 0) == is_ring);
  }
}

BOOST_AUTO_TEST_CASE(entries_that_are_cut_in_time_are_written_once) {
  const temporary_folder folder;
  auto store = open_with_journal(folder.path());
  use_as_ring(*store);
  for (std::uint64_t i = 1; i <= 100; ++i) {
    auto batch = entry_batch("1", i, "x");
    if (i > 5)
      batch.erase_log("1", i - 5, i - 5);
    BOOST_TEST(journal(*store, batch));
    BOOST_TEST(value_of(store->statistics()).log_rows == 0U);
  }
  store.reset();
  const auto bounds = value_of(open_with_journal(folder.path())->log_bounds("1"));
  BOOST_TEST(bounds->first == 96U);
  BOOST_TEST(bounds->last == 100U);
}

BOOST_AUTO_TEST_CASE(a_restart_does_not_undo_a_transaction_that_replaced_a_field) {
  const temporary_folder folder;
  auto store = open_with_journal(folder.path());
  write_batch earlier;
  earlier.put_replica("1", "snapshot", "earlier");
  BOOST_TEST(journal(*store, earlier));
  write_batch later;
  later.put_replica("1", "snapshot", "later");
  value_of(commit(*store, later));
  store.reset();
  store = open_with_journal(folder.path());
  BOOST_TEST(value_of(store->read_replica("1", "snapshot")).value_or("") == "later");
}

BOOST_AUTO_TEST_CASE(a_journal_takes_a_new_size_and_keeps_its_entries) {
  const temporary_folder folder;
  BOOST_TEST(journal(*open_with_journal(folder.path()), entry_batch("1", 1, "one")));
  const auto store = open_with_journal(folder.path(), 2 * journal_bytes);
  BOOST_TEST(fs::file_size(folder.path() / "journal") == 2 * journal_bytes);
  BOOST_TEST(entry(*store, "1", 1) == "one");
}

BOOST_AUTO_TEST_CASE(a_record_larger_than_the_journal_is_not_taken) {
  const temporary_folder folder;
  auto store = open_with_journal(folder.path());
  BOOST_TEST(!journal(*store, entry_batch("1", 1, std::string(journal_bytes, 'x'))));
  BOOST_TEST(journal(*store, entry_batch("1", 1, "small")));
}

// A writer's history, and the files as they are after each step.
BOOST_AUTO_TEST_CASE(after_a_power_cut_at_any_moment_everything_acknowledged_is_there) {
  std::mt19937 random{23}; // NOLINT(cert-msc*) a failure must come again
  for (int history = 0; history < 5; ++history) {
    const temporary_folder folder;
    const temporary_folder after;
    auto store = open_with_journal(folder.path(), 16 * redo_journal::block_bytes);
    if (history > 0)
      use_as_ring(*store);
    std::map<std::string, std::uint64_t> acknowledged;
    for (std::uint64_t step = 0, records = 0; step < 40; ++step) {
      const auto group = std::to_string(random() % 3);
      auto& index = acknowledged[group];
      write_batch batch;
      // A new leader replaces the last two entries by one.
      if (index > 2 && random() % 5 == 0) {
        batch.erase_log(group, index - 1, index);
        index -= 2;
      }
      ++index;
      batch.put_log(group, index,
                    group + ':' + std::to_string(index) + std::string(random() % 9'000, '.'));
      if (!journal(*store, batch))
        value_of(commit(*store, batch));
      if (random() % 7 == 0)
        value_of(commit(*store, record_batch("team/a", ++records, "r")));
      if (random() % 9 == 0) {
        store.reset();
        store = open_with_journal(folder.path(), 16 * redo_journal::block_bytes);
      }
      copy_files(folder.path(), after.path());
      auto found = open_with_journal(after.path());
      for (const auto& [name, last] : acknowledged) {
        BOOST_TEST_REQUIRE(last_entry(*found, name) == last);
        for (std::uint64_t i = 1; i <= last; ++i)
          BOOST_TEST_REQUIRE(entry(*found, name, i).starts_with(name + ':' + std::to_string(i)));
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(a_record_that_was_cut_off_is_none_and_those_before_it_count) {
  const temporary_folder folder;
  const temporary_folder after;
  auto store = open_with_journal(folder.path());
  journal(*store, entry_batch("1", 1, "one"));
  journal(*store, entry_batch("1", 2, std::string(10'000, '2')));
  // Its first block is the second behind the head of the file.
  for (const std::uint64_t offset : {0U, 9U, 20U, 31U, 40U, 4'000U, 8'191U, 10'000U}) {
    copy_files(folder.path(), after.path());
    flip_byte(after.path() / "journal", 2 * redo_journal::block_bytes + offset);
    auto found = open_with_journal(after.path());
    BOOST_TEST(last_entry(*found, "1") == 1U);
    // What comes next goes over it, and is not mixed up with it.
    BOOST_TEST(journal(*found, entry_batch("1", 2, "another")));
    found.reset();
    BOOST_TEST(entry(*open_with_journal(after.path()), "1", 2) == "another");
  }
}

BOOST_AUTO_TEST_CASE(damage_before_the_last_record_is_refused) {
  const temporary_folder folder;
  const temporary_folder after;
  auto store = open_with_journal(folder.path());
  for (std::uint64_t i = 1; i <= 3; ++i)
    journal(*store, entry_batch("1", i, std::string(6'000, 'x')));
  for (std::uint64_t offset = redo_journal::block_bytes; offset < 5 * redo_journal::block_bytes;
       offset += 1'300) {
    // The rest of a record's last block says nothing.
    if (offset % (2 * redo_journal::block_bytes) < redo_journal::block_bytes
        && offset % redo_journal::block_bytes > 1'900)
      continue;
    copy_files(folder.path(), after.path());
    flip_byte(after.path() / "journal", offset);
    const auto error = refusal_to_open(after.path());
    BOOST_TEST((error.code == error_code::damaged), error.text);
    BOOST_TEST(error.text.find("is missing a record before record") != std::string::npos,
               error.text);
  }
}

BOOST_AUTO_TEST_CASE(a_journal_that_is_missing_or_of_another_store_is_refused) {
  const temporary_folder folder;
  const temporary_folder other;
  open_with_journal(folder.path());
  open_with_journal(other.path());
  fs::copy_file(other.path() / "journal", folder.path() / "journal",
                fs::copy_options::overwrite_existing);
  auto error = refusal_to_open(folder.path());
  BOOST_TEST((error.code == error_code::damaged));
  BOOST_TEST(error.text.find("does not belong to this store") != std::string::npos, error.text);
  fs::remove(folder.path() / "journal");
  error = refusal_to_open(folder.path());
  BOOST_TEST((error.code == error_code::damaged));
  BOOST_TEST(error.text.find("is missing, so") != std::string::npos, error.text);
}

BOOST_AUTO_TEST_CASE(a_journal_that_was_cut_short_is_refused) {
  const temporary_folder folder;
  {
    auto store = open_with_journal(folder.path());
    for (std::uint64_t i = 1; i <= 3; ++i)
      journal(*store, entry_batch("1", i, "x"));
  }
  for (const std::uint64_t bytes : {20'000U, 8'192U, 4'096U, 100U, 0U}) {
    fs::resize_file(folder.path() / "journal", bytes);
    BOOST_TEST((refusal_to_open(folder.path()).code == error_code::damaged));
  }
}

BOOST_AUTO_TEST_CASE(what_was_found_in_part_before_another_crash_is_found_again) {
  const temporary_folder folder;
  const temporary_folder after;
  // More than one transaction takes.
  constexpr std::size_t size = std::size_t{16} << 20;
  {
    auto store = open_with_journal(folder.path(), size);
    for (std::uint64_t i = 1; i <= 30; ++i)
      BOOST_TEST(journal(*store, entry_batch("1", i, std::string(500'000, 'x'))));
  }
  copy_files(folder.path(), after.path());
  open_with_journal(folder.path(), size);
  // As if the crash had come between two transactions of the recovery, and before its end.
  fs::copy_file(after.path() / "journal", folder.path() / "journal",
                fs::copy_options::overwrite_existing);
  for (const auto* path : {&folder, &after}) {
    auto store = open_with_journal(path->path());
    BOOST_TEST(last_entry(*store, "1") == 30U);
    BOOST_TEST(journal(*store, entry_batch("1", 31, "x")));
  }
}

BOOST_AUTO_TEST_CASE(a_journal_that_begins_behind_the_data_file_is_refused) {
  const temporary_folder folder;
  const temporary_folder earlier;
  auto store = open_with_journal(folder.path());
  copy_files(folder.path(), earlier.path());
  for (std::uint64_t i = 1; i <= 2; ++i) {
    const auto batch = entry_batch("1", i, "x");
    journal(*store, batch);
    value_of(commit(*store, batch));
  }
  store.reset();
  fs::copy_file(earlier.path() / "data.mdb", folder.path() / "data.mdb",
                fs::copy_options::overwrite_existing);
  const auto error = refusal_to_open(folder.path());
  BOOST_TEST((error.code == error_code::damaged));
  BOOST_TEST(error.text.find("begins with record 2 but data.mdb ends with record 0")
               != std::string::npos,
             error.text);
}

/// A store with `rounds` transactions, each of which wrote three records, and two records behind.
void write_rounds(const fs::path& path, int rounds) {
  auto store = open_with_journal(path);
  const auto last = last_entry(*store, "1");
  auto index = last;
  for (int round = 0; round < rounds; ++round) {
    std::vector<write_batch> batches;
    for (int i = 0; i < 3; ++i) {
      batches.push_back(entry_batch("1", ++index, std::string(5'000, 'x')));
      journal(*store, batches.back());
    }
    value_of(store->commit(batches));
  }
  for (int i = 0; i < 2; ++i)
    journal(*store, entry_batch("1", ++index, std::string(5'000, 'x')));
}

/// Goes on without what is missing, once, and is whole from then on.
void check_accepted(const fs::path& path, std::uint64_t last, const std::string& what) {
  const auto error = refusal_to_open(path);
  BOOST_TEST((error.code == error_code::damaged), error.text);
  BOOST_TEST(error.text.find(what) != std::string::npos, error.text);
  auto options = options_for(path);
  options.journal_bytes = journal_bytes;
  options.accept_loss = true;
  {
    auto store = value_of(lmdb_store::open(options));
    BOOST_TEST(last_entry(*store, "1") == last);
    BOOST_TEST(value_of(store->meta(loss_row)).value_or("") == error.text);
    BOOST_TEST(journal(*store, entry_batch("1", last + 1, "goes on")));
  }
  BOOST_TEST(last_entry(*open_with_journal(path), "1") == last + 1);
}

BOOST_AUTO_TEST_CASE(a_journal_that_is_older_than_the_data_file_is_refused) {
  const temporary_folder folder;
  const temporary_folder earlier;
  write_rounds(folder.path(), 2);
  copy_files(folder.path(), earlier.path());
  write_rounds(folder.path(), 3);
  fs::copy_file(earlier.path() / "journal", folder.path() / "journal",
                fs::copy_options::overwrite_existing);
  check_accepted(folder.path(), 8 + 9, "is older than its data.mdb");
}

BOOST_AUTO_TEST_CASE(records_that_became_zeros_are_missed) {
  for (const std::uint64_t lost : {1U, 2U}) {
    const temporary_folder folder;
    write_rounds(folder.path(), 2);
    // The last records are at the beginning of the file, two blocks each.
    std::fstream bytes{folder.path() / "journal", std::ios::in | std::ios::out | std::ios::binary};
    bytes.seekp(static_cast<std::streamoff>((1 + 2 * (2 - lost)) * redo_journal::block_bytes));
    bytes << std::string(2 * lost * redo_journal::block_bytes, '\0') << std::flush;
    check_accepted(folder.path(), 8 - lost, "contains zeros in place of records");
  }
}

BOOST_AUTO_TEST_CASE(a_journal_without_its_data_file_is_refused) {
  for (const auto is_empty : {false, true}) {
    const temporary_folder folder;
    write_rounds(folder.path(), 1);
    fs::remove(folder.path() / "data.mdb");
    if (is_empty)
      std::ofstream{folder.path() / "data.mdb"};
    check_accepted(folder.path(), 0, "is missing or empty although its journal exists");
  }
}

BOOST_AUTO_TEST_CASE(a_journal_that_rests_for_a_while_goes_on_where_it_was) {
  const temporary_folder folder;
  for (std::uint64_t i = 1; i <= 3; ++i) {
    {
      auto store = open_with_journal(folder.path());
      BOOST_TEST(journal(*store, entry_batch("1", i, "x")));
    }
    auto without = open_store(folder.path());
    BOOST_TEST(last_entry(*without, "1") == i);
    value_of(commit(*without, record_batch("team/a", i, "r")));
  }
}

BOOST_AUTO_TEST_CASE(a_store_that_keeps_no_journal_takes_nothing_into_it) {
  const temporary_folder folder;
  auto store = open_store(folder.path());
  BOOST_TEST(!journal(*store, entry_batch("1", 1, "one")));
  BOOST_TEST(!fs::exists(folder.path() / "journal"));
}

BOOST_AUTO_TEST_SUITE_END()
