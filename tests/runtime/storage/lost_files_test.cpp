// A store whose files are deleted, moved or replaced while it is open.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "storage/data_directory.hpp"
#include "tests/support/storage/fixtures.hpp"

#include <array>
#include <fstream>
#include <functional>
#include <map>
#include <utility>

using namespace touchline::storage;
using namespace touchline::storage::test;
namespace fs = std::filesystem;

namespace {

struct store_with_one_record {
  store_with_one_record() {
    auto options = options_for(data);
    options.journal_bytes = std::size_t{64} << 10;
    options.compaction.reserve_bytes = 0;
    store = value_of(lmdb_store::open(options));
    value_of(add_record(1));
    BOOST_TEST_REQUIRE(value_of(add_entry(1)));
    fs::copy(data, copy);
  }

  result<void> add_record(std::uint64_t position) const {
    return commit(*store, record_batch("team/a", position, "record"));
  }

  result<bool> add_entry(std::uint64_t index) const {
    write_batch batch;
    batch.put_log("0", index, "entry");
    return store->journal(std::array{&std::as_const(batch)});
  }

  temporary_folder folder;
  fs::path data = folder.path() / "data";
  fs::path copy = folder.path() / "copy";
  fs::path moved = folder.path() / "moved";
  std::unique_ptr<lmdb_store> store;
};

std::string_view outcome_name(const result<void>& x) {
  return x ? "done" : to_string(x.error().code);
}

} // namespace

BOOST_AUTO_TEST_SUITE(lost_files)

BOOST_AUTO_TEST_CASE(nothing_more_is_written_and_everything_can_be_read) {
  const std::map<std::string, std::function<void(const store_with_one_record&)>> accidents{
    {"directory deleted", [](auto& x) { fs::remove_all(x.data); }},
    {"data file deleted", [](auto& x) { fs::remove(x.data / "data.mdb"); }},
    {"journal deleted", [](auto& x) { fs::remove(x.data / "journal"); }},
    {"directory moved", [](auto& x) { fs::rename(x.data, x.moved); }},
    {"data file swapped", [](auto& x) { fs::rename(x.copy / "data.mdb", x.data / "data.mdb"); }},
    {"journal swapped", [](auto& x) { fs::rename(x.copy / "journal", x.data / "journal"); }}};
  for (const auto& [name, happen] : accidents)
    BOOST_TEST_CONTEXT(name) {
      const store_with_one_record x;
      happen(x);
      BOOST_TEST(outcome_name(x.store->check_writable()) == "files_lost");
      BOOST_TEST(!value_of(x.add_entry(2)));
      BOOST_TEST(outcome_name(x.add_record(2)) == "files_lost");
      // It would replace what is at the data file's path.
      BOOST_TEST(outcome_name(x.store->compaction().run()) == "files_lost");
      BOOST_TEST(records_of(*x.store, "team/a").size() == 1U);
      BOOST_TEST(value_of(x.store->log_bounds("0")).value_or(log_range{}).last == 1U);
    }
}

BOOST_FIXTURE_TEST_CASE(writing_continues_when_the_files_are_moved_back, store_with_one_record) {
  fs::rename(data, moved);
  BOOST_TEST(outcome_name(add_record(2)) == "files_lost");
  fs::rename(moved, data);
  BOOST_TEST(outcome_name(add_record(2)) == "done");
}

BOOST_FIXTURE_TEST_CASE(a_compacted_file_is_watched_too, store_with_one_record) {
  value_of(store->compaction().run());
  value_of(add_record(2));
  fs::remove(data / "data.mdb");
  BOOST_TEST(outcome_name(add_record(3)) == "files_lost");
}

BOOST_AUTO_TEST_CASE(the_views_can_be_removed_while_they_are_written) {
  const temporary_folder folder;
  const auto views = open_store(folder.path() / views_folder);
  value_of(remove_working_copies(folder.path()));
  BOOST_TEST(outcome_name(commit(*views, record_batch("team/a", 1, "record"))) == "done");
}

BOOST_AUTO_TEST_CASE(a_file_that_is_overwritten_with_an_older_copy_is_damaged) {
  for (const auto* file : {"data.mdb", "journal"})
    BOOST_TEST_CONTEXT(file) {
      const store_with_one_record x;
      value_of(x.add_record(2));
      BOOST_TEST_REQUIRE(value_of(x.add_entry(2)));
      std::fstream{x.data / file} << std::ifstream{x.copy / file}.rdbuf();
      BOOST_TEST(outcome_name(x.add_record(3)) == "damaged");
    }
}

BOOST_AUTO_TEST_SUITE_END()
