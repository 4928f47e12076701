// Backups, restores and expiry when a wrong clock has dated records or backups.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/backup/restore/restore_point.hpp"
#include "tests/support/backup/backed_up_store.hpp"

#include <utility>

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::testing;

namespace {

const std::string ash = "team/en/ash";
const std::string elm = "team/de/elm";

/// Days count from a real date, so that the system's clock is later than the right ones, and
/// earlier than those that are `far` ahead.
constexpr int64_t day(int64_t number) {
  return 1'600'000'000'000 + number * backup_day_ms;
}

constexpr int64_t far = 40'000;

std::vector<stored_backup> dated_series(const std::vector<int64_t>& days, int64_t today) {
  std::vector<stored_backup> out(days.size());
  for (size_t i = 0; i < days.size(); ++i) {
    out[i].head.set_format(backup_layout);
    out[i].head.set_date_ms(day(days[i]));
    out[i].head.set_moment_ms(
      std::max<int64_t>(day(days[i]), i > 0 ? out[i - 1].head.moment_ms() + 1 : 0));
  }
  judge_dates(out, day(today));
  return out;
}

/// "+" for each right date, "-" for each wrong one.
std::string verdicts(const std::vector<int64_t>& days, int64_t today) {
  std::string out;
  for (const auto& x : dated_series(days, today))
    out += x.time_ms ? '+' : '-';
  return out;
}

struct misdated_store : backed_up_store {
  BackupHead back_up_on(int64_t number, clock_doubt doubt = {}) {
    time.reading = {day(number), doubt};
    return back_up();
  }

  /// The last positions of ash and elm after a restore, or why there is none.
  std::string restored_on(std::optional<int64_t> number) const {
    const auto all = series();
    const auto point = find_restore_point({all, {}, {}}, backups,
                                          number ? std::optional{day(*number)} : std::nullopt);
    if (!point)
      return "not reached";
    if (!succeeded(find_unclear_dates(*point, all, {}, {}, never_stop)).empty())
      return "unclear";
    const auto records = succeeded(merged_backups::open(point->used, backup_section::records, {}));
    storage::memory_store rebuilt;
    storage::memory_store notes;
    succeeded(rebuild_league(*records, {.until_ms = point->moment_ms}, rebuilt, notes));
    return std::to_string(succeeded(rebuilt.last_position(ash))) + ' '
           + std::to_string(succeeded(rebuilt.last_position(elm)));
  }
};

auto doubted(int64_t ahead_days, int64_t behind_days = 0) {
  return [=](Record& x) {
    x.set_ahead_ms(ahead_days * backup_day_ms);
    x.set_behind_ms(behind_days * backup_day_ms);
  };
}

} // namespace

BOOST_AUTO_TEST_CASE(dates_that_are_out_of_order_are_found) {
  BOOST_TEST(verdicts({1, 2, 400}, 401) == "+++");
  BOOST_TEST(verdicts({1, 2, 400}, 4) == "++-");
  BOOST_TEST(verdicts({1, 400, 401, 402, 5}, 6) == "+---+");
  BOOST_TEST(verdicts({1, 400, 401, 402, 5}, 900) == "+---+");
  BOOST_TEST(verdicts({400, 2}, 3) == "-+");
  BOOST_TEST(verdicts({1, 2, -362}, 4) == "++-");
  BOOST_TEST(verdicts({1, 2, -362, -361, -360, 6}, 7) == "++---+");
  BOOST_TEST(verdicts({1, 400, 3, -361, 5}, 6) == "+-+-+");
}

BOOST_AUTO_TEST_CASE(a_jump_neither_hastens_expiry_nor_stops_it) {
  const auto ten_days_old = [](const std::vector<int64_t>& days, int64_t today) {
    return (time_of_age(dated_series(days, today), 10 * backup_day_ms).value() - day(0))
           / backup_day_ms;
  };
  BOOST_TEST(ten_days_old({0, 2, 4, 6, 8, 10, 12, 14, 16}, 16) == 4);
  // The clock of the command, and then also that of the newest backup, is ahead.
  BOOST_TEST(ten_days_old({0, 1, 2}, 400) == -9);
  BOOST_TEST(ten_days_old({0, 1, 2, 400}, 400) == -8);
  // The first backups are dated a year too early.
  BOOST_TEST(ten_days_old({-365, -364, 2, 3}, 3) == -373);
  BOOST_TEST(ten_days_old({-365, -364, 2, 5, 8, 11, 14, 17}, 17) == 4);
  BOOST_TEST(ten_days_old({0, 2, 400, 4, 6, 8, 10, 12, 14, 16}, 16) == 4);
  BOOST_TEST(!plan_expiry(dated_series({400, 2}, 3), day(-8)).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_running_store_is_copied_up_to_its_positions_at_the_start,
                        misdated_store) {
  is_in_use = true;
  write(ash, day(far));
  write(ash, day(1));
  write(elm, day(3));
  time.reading = {day(2), {}};
  auto has_written = false;
  const auto head = back_up([&](uint32_t partition, const StoreQuery& query) {
    if (query.has_entities() && !std::exchange(has_written, true)) {
      write_record(store, ash, day(2));
      write_record(store, ash, day(2) + 1);
    }
    return ask(partition, query);
  });
  BOOST_TEST(head.date_ms() == day(2));
  // Release 0.3.0 restores up to this time.
  BOOST_TEST(head.moment_ms() == day(far));
  BOOST_TEST(restored_on({}) == "3 1");
}

BOOST_FIXTURE_TEST_CASE(a_doubted_record_is_restored_at_its_real_time, misdated_store) {
  write(ash, day(1));
  back_up_on(2);
  write(elm, day(far + 4), doubted(far));
  back_up_on(far + 5, {.ahead_ms = far * backup_day_ms});
  write(ash, day(7));
  write(elm, day(9 - 365), doubted(0, 365));
  back_up_on(11);
  for (const auto is_merged : {false, true}) {
    if (is_merged)
      merge({.count = 3});
    BOOST_TEST(restored_on(3) == "1 0");
    BOOST_TEST(restored_on(6) == "1 1");
    BOOST_TEST(restored_on(8) == "2 1");
    BOOST_TEST(restored_on(10) == "2 2");
    BOOST_TEST(restored_on(12) == "not reached");
  }
}

BOOST_FIXTURE_TEST_CASE(other_future_records_are_placed_by_their_successors_or_refused,
                        misdated_store) {
  write(ash, day(1));
  back_up_on(2);
  write(ash, day(far));
  back_up_on(far);
  BOOST_TEST(restored_on(3) == "not reached");
  BOOST_TEST(restored_on({}) == "2 0");
  write(ash, day(5));
  write(ash, day(7));
  back_up_on(8);
  for (const auto is_merged : {false, true}) {
    if (is_merged)
      merge({.count = 3});
    BOOST_TEST(restored_on(2) == "1 0");
    BOOST_TEST(restored_on(3) == "unclear");
    BOOST_TEST(restored_on(6) == "3 0");
    BOOST_TEST(restored_on({}) == "4 0");
  }
}

BOOST_FIXTURE_TEST_CASE(a_jump_that_has_passed_by_the_next_backup_hides_nothing, misdated_store) {
  back_up_on(1);
  back_up_on(6);
  write(ash, day(3));
  back_up_on(8);
  BOOST_TEST(restored_on(4) == "1 0");
  // The clock was corrected, because ash has a record from the time that it skipped.
  write(elm, day(13), doubted(4));
  write(ash, day(10));
  back_up_on(15);
  BOOST_TEST(restored_on(11) == "unclear");
  BOOST_TEST(restored_on(14) == "2 1");
}

BOOST_FIXTURE_TEST_CASE(the_doubt_after_an_outage_does_not_prevent_a_restore, misdated_store) {
  write(ash, day(1));
  back_up_on(2);
  write(ash, day(10), doubted(8));
  write(ash, day(12), doubted(8));
  write(ash, day(18));
  back_up_on(19);
  BOOST_TEST(restored_on(5) == "1 0");
  BOOST_TEST(restored_on(11) == "2 0");
}

BOOST_FIXTURE_TEST_CASE(a_deletion_that_is_dated_too_early_expires_at_its_real_time,
                        misdated_store) {
  write(ash, day(1));
  back_up_on(2);
  back_up_on(4);
  remove(ash, day(5 - 365));
  back_up_on(6);
  merge({.count = 3});
  merge({.count = 1, .earliest_ms = day(3)});
  BOOST_TEST(restored_on(3) == "1 0");
  merge({.count = 1, .earliest_ms = day(6)});
  BOOST_TEST(series().front().head.records() == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_merged_backup_remembers_a_jump, misdated_store) {
  for (const auto number : {-365, 1, 2})
    back_up_on(number);
  const auto before = time_of_age(series(), 10 * backup_day_ms).value();
  merge({.count = 3});
  BOOST_TEST(time_of_age(series(), 10 * backup_day_ms).value() == before);
}

BOOST_FIXTURE_TEST_CASE(an_expiry_up_to_a_future_time_ends_at_the_next_backup, misdated_store) {
  write(ash, day(1));
  back_up_on(2);
  back_up_on(far);
  merge({.count = 2, .earliest_ms = day(far - 90)});
  BOOST_TEST(restored_on({}) == "1 0");
  back_up_on(4);
  write(ash, day(5));
  back_up_on(7);
  BOOST_TEST(restored_on(3) == "not reached");
  BOOST_TEST(restored_on(6) == "2 0");
  merge(plan_expiry(series(), day(6)).value());
  BOOST_TEST(series().front().head.earliest_ms() == day(6));
}

// Release 0.3.0 left out every record from the first one that was dated in the future.
BOOST_FIXTURE_TEST_CASE(the_next_backup_adds_what_an_earlier_one_left_out, misdated_store) {
  write(ash, day(1));
  const auto copied = store.image();
  write(ash, day(far));
  write(ash, day(3));
  write(ash, day(5));
  time.reading = {day(6), {}};
  back_up([&](uint32_t partition, const StoreQuery& query) {
    return answer_query(*copied, query, partition, partitions);
  });
  BOOST_TEST(back_up_on(8).records() == 3u);
  BOOST_TEST(restored_on(2) == "1 0");
  BOOST_TEST(restored_on(4) == "3 0");
  BOOST_TEST(restored_on(6) == "4 0");
}
