// What only the store on disk has.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "storage/lmdb/lmdb_store.hpp"
#include "storage/lmdb/page_check.hpp"
#include "tests/support/storage/fixtures.hpp"

#include <map>
#include <random>
#include <string>

using namespace touchline::storage;
using namespace touchline::storage::test;

BOOST_AUTO_TEST_SUITE(lmdb_store_behaviour)

BOOST_AUTO_TEST_CASE(the_facts_of_a_store_count_its_entries) {
  const temporary_folder folder;
  auto store = open_store(folder.path());
  write_batch batch;
  batch.append("team/a", 1, "one");
  batch.append("team/a", 2, "two");
  batch.put_command("team/a", "c-1", 1);
  batch.put_log("0", 1, "entry");
  value_of(commit(*store, batch));
  const auto facts = value_of(store->statistics());
  BOOST_TEST(facts.records == 2U);
  BOOST_TEST(facts.commands == 1U);
  BOOST_TEST(facts.log_entries == 1U);
  BOOST_TEST(facts.last_transaction == 2U);
}

BOOST_AUTO_TEST_CASE(records_that_go_between_other_streams_fill_most_of_their_pages) {
  for (const std::size_t record_bytes : {200U, 350U, 450U, 520U, 620U}) {
    const temporary_folder folder;
    auto store = open_store(folder.path());
    write_batch later_stream;
    later_stream.append("team/b", 1, std::string(record_bytes, 'r'));
    value_of(commit(*store, later_stream));
    write_batch batch;
    for (std::uint64_t position = 1; position <= 8'000; ++position)
      batch.append("team/a", position, std::string(record_bytes, 'r'));
    value_of(commit(*store, batch));
    BOOST_TEST(value_of(store->statistics()).records == 8'001U);
    // In key order, they take at least 1.5 times their size.
    BOOST_TEST(value_of(store->statistics()).used_bytes < batch.size_bytes() * 14 / 10);
  }
}

// The oracle is a map in memory; after each reopening the page check must account for every page.
BOOST_AUTO_TEST_CASE(random_histories_match_a_model_and_leave_a_sound_file) {
  const temporary_folder folder;
  std::mt19937 random{7}; // NOLINT(cert-msc*) a failure must come again
  const auto pick = [&random](std::size_t below) { return random() % below; };
  std::map<std::string, std::vector<std::string>> streams;
  std::map<std::string, std::string> letters;
  for (int round = 0; round < 12; ++round) {
    auto store = open_store(folder.path());
    for (int transaction = 0; transaction < 20; ++transaction) {
      write_batch batch;
      for (std::size_t i = pick(60); i > 0; --i) {
        const auto address
          = "team/" + std::string(1 + pick(3) * 80, static_cast<char>('a' + pick(20)));
        const std::string record(pick(10) == 0 ? pick(20'000) : pick(600), 'r');
        streams[address].push_back(record);
        batch.append(address, streams[address].size(), record);
        batch.put_snapshot(address, streams[address].size(), record);
        const auto letter = std::to_string(pick(200)) + std::string(pick(2) * 200, '-');
        if (pick(2) == 0) {
          letters.erase(letter);
          batch.erase_dead_letter(letter);
        } else {
          letters[letter] = std::string(pick(5'000), 'l');
          batch.put_dead_letter(letter, letters[letter]);
        }
      }
      value_of(commit(*store, batch));
    }
    for (const auto& [address, records] : streams) {
      BOOST_TEST((records_of(*store, address) == records));
      BOOST_TEST(value_of(store->read_snapshot(address))->bytes == records.back());
    }
    const auto found = value_of(store->dead_letters("", 10'000));
    BOOST_REQUIRE(found.size() == letters.size());
    for (const auto& letter : found)
      BOOST_TEST(letter.bytes == letters.at(letter.id));
    store.reset();
    const auto report
      = value_of(check_data_file(folder.path() / "data.mdb", check_depth::everything));
    BOOST_TEST(report.lost_pages == 0U);
    BOOST_TEST(!report.fresh);
  }
}

BOOST_AUTO_TEST_CASE(trimming_changes_nothing_that_can_be_read) {
  const temporary_folder folder;
  auto store = open_store(folder.path());
  write_batch batch;
  for (std::uint64_t i = 1; i <= 1000; ++i)
    batch.append("team/a", i, std::string(500, 'x'));
  value_of(commit(*store, batch));
  const auto before = records_of(*store, "team/a");
  store->trim();
  BOOST_TEST((records_of(*store, "team/a") == before));
  value_of(commit(*store, record_batch("team/a", 1001, "more")));
}

BOOST_AUTO_TEST_CASE(stores_with_the_same_content_have_the_same_sum) {
  const temporary_folder one;
  const temporary_folder other;
  auto with_sums = [](const temporary_folder& folder) {
    auto options = options_for(folder.path());
    options.groups = 2;
    options.group_of = [](std::string_view address) { return address == "team/b" ? 1U : 0U; };
    return value_of(lmdb_store::open(options));
  };
  std::uint64_t sum = 0;
  {
    auto store = with_sums(one);
    for (std::uint64_t i = 1; i <= 3; ++i)
      value_of(commit(*store, record_batch("team/a", i, "record")));
    write_batch batch;
    batch.put_snapshot("team/a", 3, "state");
    value_of(commit(*store, batch));
    sum = store->content_sum(0);
    BOOST_TEST(sum != 0U);
    BOOST_TEST(store->content_sum(1) == 0U);
    value_of(commit(*store, record_batch("team/b", 1, "record")));
    BOOST_TEST(store->content_sum(0) == sum);
    BOOST_TEST(store->content_sum(1) != 0U);
    // The node's own rows are no content.
    write_batch own;
    own.put_meta("node", "1");
    value_of(commit(*store, own));
    BOOST_TEST(store->content_sum(0) == sum);
  }
  // In another order, and with other states in between.
  auto store = with_sums(other);
  write_batch batch;
  batch.put_snapshot("team/a", 3, "another state");
  value_of(commit(*store, batch));
  for (std::uint64_t i = 1; i <= 3; ++i)
    value_of(commit(*store, record_batch("team/a", i, "record")));
  BOOST_TEST(store->content_sum(0) != sum);
  write_batch last;
  last.put_snapshot("team/a", 3, "state");
  value_of(commit(*store, last));
  BOOST_TEST(store->content_sum(0) == sum);
  // Kept, and added up anew after a program that knows nothing of them.
  store.reset();
  BOOST_TEST(with_sums(other)->content_sum(0) == sum);
  value_of(commit(*open_store(one.path()), record_batch("team/a", 4, "record")));
  BOOST_TEST(with_sums(one)->content_sum(0) != sum);
  value_of(commit(*with_sums(other), record_batch("team/a", 4, "record")));
  BOOST_TEST(with_sums(one)->content_sum(0) == with_sums(other)->content_sum(0));
}

BOOST_AUTO_TEST_SUITE_END()
