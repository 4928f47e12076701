// How long a replica keeps its log, without a replica.
#include "nodes/cluster/replicas/log_extent.hpp"

#include <boost/test/unit_test.hpp>

#include <vector>

using touchline::cluster::log_extent;
using touchline::cluster::replica_options;

namespace {

replica_options small_log() {
  replica_options out;
  out.max_log_entries = 100;
  out.max_log_bytes = 5'000;
  out.trailing_entries = 10;
  out.max_kept_entries = 50;
  out.max_kept_log_bytes = 1'000;
  out.max_offered_entries = 150;
  out.max_offered_log_bytes = 3'000;
  return out;
}

log_extent log_of(uint32_t entries, uint32_t bytes_of_each) {
  log_extent out{small_log()};
  out.reset(1, std::vector<uint32_t>(entries, bytes_of_each));
  return out;
}

uint64_t kept(const log_extent& log, uint64_t applied, const std::vector<uint64_t>& wanted = {},
              bool at_once = false, uint64_t offered = 0) {
  return log.first_kept(applied, wanted, offered, at_once).value_or(0);
}

} // namespace

BOOST_AUTO_TEST_SUITE(length_of_a_log)

BOOST_AUTO_TEST_CASE(its_size_follows_what_comes_and_goes) {
  log_extent log{small_log()};
  for (uint64_t i = 1; i <= 5; ++i)
    log.append(i, 10 * i);
  BOOST_TEST(log.bytes() == 150u);
  log.truncate(5);
  BOOST_TEST(log.end() == 5u);
  log.cut(3);
  BOOST_TEST(log.first() == 3u);
  BOOST_TEST(log.bytes() == 70u);
  BOOST_TEST(log.bytes_from(4) == 40u);
  BOOST_TEST(log.bytes_from(1) == 70u);
  BOOST_TEST(log.bytes_from(9) == 0u);
}

BOOST_AUTO_TEST_CASE(an_empty_log_goes_on_wherever_the_next_entry_is) {
  auto log = log_of(5, 10);
  log.truncate(1);
  log.append(70, 10);
  BOOST_TEST(log.first() == 70u);
  BOOST_TEST(log.end() == 71u);
}

BOOST_AUTO_TEST_CASE(a_log_is_cut_when_it_has_too_many_entries_or_bytes_or_when_it_is_told) {
  BOOST_TEST(kept(log_of(100, 1), 100) == 0u);
  BOOST_TEST(kept(log_of(100, 1), 100, {}, true) == 91u);
  BOOST_TEST(kept(log_of(101, 1), 101) == 92u);
  BOOST_TEST(kept(log_of(100, 60), 100) == 91u);
}

BOOST_AUTO_TEST_CASE(nothing_goes_that_is_not_in_the_content) {
  BOOST_TEST(kept(log_of(200, 1), 0, {}, true) == 0u);
  BOOST_TEST(kept(log_of(200, 1), 20, {}, true) == 11u);
}

BOOST_AUTO_TEST_CASE(entries_stay_for_those_who_are_a_little_behind) {
  auto log = log_of(200, 1);
  BOOST_TEST(kept(log, 200, {160, 180}) == 160u);
  // Who is further behind gets the content.
  BOOST_TEST(kept(log, 200, {150, 180}) == 180u);
  BOOST_TEST(kept(log_of(200, 100), 200, {160}) == 191u);
}

BOOST_AUTO_TEST_CASE(whoever_copies_the_content_finds_the_log_from_the_offer_on) {
  auto log = log_of(200, 10);
  BOOST_TEST(!log.first_kept(200, {180}, 60, false));
  BOOST_TEST(!log.first_kept(200, {180}, 195, false));
  BOOST_TEST(!log.first_kept(200, {}, 60, true, 100));
  // Within bounds: it has to begin anew.
  BOOST_TEST(kept(log, 200, {180}, false, 50) == 180u);
  BOOST_TEST(kept(log_of(200, 30), 200, {}, false, 60) == 191u);
}

BOOST_AUTO_TEST_CASE(of_large_entries_fewer_stay) {
  auto log = log_of(200, 300);
  auto first = kept(log, 200);
  BOOST_TEST(first > 191u);
  BOOST_TEST(log.bytes_from(first) <= small_log().max_kept_log_bytes);
  // Also none at all.
  BOOST_TEST(kept(log_of(200, 2'000), 200) == 201u);
}

BOOST_AUTO_TEST_CASE(entries_that_leave_the_journal_are_cut_early_unless_somebody_needs_them) {
  const auto log = log_of(40, 10);
  BOOST_TEST(kept(log, 40) == 0U);
  BOOST_TEST(log.first_kept(40, {}, 0, false, 20).value_or(0) == 21U);
  BOOST_TEST(log.first_kept(40, {}, 0, false, 40).value_or(0) == 31U);
  BOOST_TEST(log.first_kept(40, {5}, 0, false, 20).value_or(0) == 5U);
  BOOST_TEST(log.first_kept(15, {}, 0, false, 20).value_or(0) == 6U);
}

BOOST_AUTO_TEST_CASE(entries_are_old_when_the_log_is_idle_or_after_a_minute) {
  auto log = log_of(5, 10);
  BOOST_TEST(log.end_of_old_entries(1'000) == 0u);
  BOOST_TEST(log.end_of_old_entries(5'999) == 0u);
  BOOST_TEST(log.end_of_old_entries(6'000) == 6u);
  log.restart_ageing(10'000);
  for (int64_t second = 11; second < 140; ++second) {
    log.append(log.end(), 10);
    const uint64_t end_at_70 = 66;
    BOOST_TEST(log.end_of_old_entries(second * 1'000)
               == (second < 70 ? 0 : (second < 130 ? 6 : end_at_70)));
  }
}

BOOST_AUTO_TEST_CASE(old_entries_are_cut_except_for_the_newest_and_those_that_a_follower_needs) {
  auto log = log_of(100, 128 << 10);
  BOOST_TEST(log.first_recent(100, {}, 101, 2).value_or(0) == 97u);
  BOOST_TEST(log.first_recent(100, {}, 101, 64).value_or(0) == 100u);
  BOOST_TEST(log.first_recent(100, {}, 40, 2).value_or(0) == 40u);
  BOOST_TEST(log.first_recent(100, {100, 30}, 101, 2).value_or(0) == 30u);
  BOOST_TEST(!log.first_recent(100, {}, 0, 2));
  log.cut(96);
  BOOST_TEST(!log.first_recent(100, {}, 101, 2));
}

BOOST_AUTO_TEST_SUITE_END()
