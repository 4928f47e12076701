// Cron expressions, and what they mean when the clocks change.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/schedules/cron_expression.hpp"

#include <fmt/format.h>

#include <random>

namespace {

using namespace std::chrono_literals;
using touchline::actors::cron_expression;

int64_t midnight_ms(std::chrono::sys_days day) {
  return std::chrono::milliseconds{day.time_since_epoch()}.count();
}

/// The next three runs in UTC, without their year.
std::string three_runs(std::string_view cron, const std::string& zone = "UTC",
                       std::chrono::sys_days day = 2024y / 1 / 1) {
  const auto when = cron_expression::parse(cron, zone).value();
  std::string text;
  auto time_ms = midnight_ms(day);
  for (int i = 0; i < 3; ++i) {
    time_ms = when.next_after(time_ms);
    text += (i == 0 ? "" : ", ")
            + cron_expression::parse("@daily", "UTC")->local_text(time_ms).substr(5);
  }
  return text;
}

} // namespace

BOOST_AUTO_TEST_CASE(lists_ranges_steps_and_names) {
  BOOST_TEST(three_runs("*/25 * * * *") == "01-01 00:25, 01-01 00:50, 01-01 01:00");
  BOOST_TEST(three_runs(" 5\t1-4/2,23  * * * ") == "01-01 01:05, 01-01 03:05, 01-01 23:05");
  BOOST_TEST(three_runs("50/5 6 * * *") == "01-01 06:50, 01-01 06:55, 01-02 06:50");
  BOOST_TEST(three_runs("0 6 * FEB sat-Sun") == "02-03 06:00, 02-04 06:00, 02-10 06:00");
  BOOST_TEST(three_runs("0 0 31 * *") == "01-31 00:00, 03-31 00:00, 05-31 00:00");
  BOOST_TEST(three_runs("@weekly") == "01-07 00:00, 01-14 00:00, 01-21 00:00");
  BOOST_TEST(three_runs("0 0 * * 7") == three_runs("@weekly"));
  BOOST_TEST(cron_expression::parse("0 0 29 2 *", "UTC")->next_after(midnight_ms(2097y / 1 / 1))
             == midnight_ms(2104y / 2 / 29));
}

BOOST_AUTO_TEST_CASE(either_day_field_is_enough_unless_one_begins_with_a_star) {
  BOOST_TEST(three_runs("0 0 13 * fri") == "01-05 00:00, 01-12 00:00, 01-13 00:00");
  BOOST_TEST(three_runs("0 0 */2 * fri") == "01-05 00:00, 01-19 00:00, 02-09 00:00");
}

BOOST_AUTO_TEST_CASE(a_skipped_time_runs_once_when_the_clocks_change) {
  BOOST_TEST(three_runs("15,30 1 * * *", "Europe/London", 2024y / 3 / 31)
             == "03-31 01:00, 04-01 00:15, 04-01 00:30");
  BOOST_TEST(three_runs("30 * * * *", "Europe/London", 2024y / 3 / 31)
             == "03-31 00:30, 03-31 01:30, 03-31 02:30");
  // Samoa left out 30 December 2011.
  BOOST_TEST(three_runs("0 12 * * *", "Pacific/Apia", 2011y / 12 / 29)
             == "12-29 22:00, 12-30 10:00, 12-30 22:00");
}

BOOST_AUTO_TEST_CASE(a_repeated_time_runs_once_unless_every_hour_matches) {
  BOOST_TEST(three_runs("30 1 * * *", "Europe/London", 2024y / 10 / 27)
             == "10-27 00:30, 10-28 01:30, 10-29 01:30");
  BOOST_TEST(three_runs("30 * * * *", "Europe/London", 2024y / 10 / 27)
             == "10-27 00:30, 10-27 01:30, 10-27 02:30");
}

BOOST_AUTO_TEST_CASE(invalid_expressions_are_refused) {
  for (const auto* cron : {"",
                           "@reboot",
                           "* * * *",
                           "0 * * * * *",
                           "60 * * * *",
                           "* 24 * * *",
                           "* * 0 * *",
                           "* * * 13 *",
                           "* * * * 8",
                           "*/0 * * * *",
                           "*/90 * * * *",
                           "5-1 * * * *",
                           "1, * * * *",
                           "-1 * * * *",
                           "1- * * * *",
                           "*-5 * * * *",
                           "* * * mon *",
                           "0 0 30 2 *",
                           "0 0 L * *",
                           "99999999999999999999 * * * *"})
    BOOST_TEST(!cron_expression::parse(cron, "UTC"), cron);
}

BOOST_AUTO_TEST_CASE(mutated_expressions_are_refused_or_give_the_same_runs_from_any_start) {
  const std::string letters = "0123456789*/-, @a\xff";
  const std::array zones{"UTC", "Europe/London", "Australia/Lord_Howe", "America/Santiago"};
  const std::array days{2024y / 3 / 30, 2024y / 4 / 6, 2024y / 9 / 7, 2024y / 10 / 26,
                        2037y / 10 / 24};
  // NOLINTNEXTLINE(bugprone-random-generator-seed): a failure must be repeatable.
  std::mt19937_64 random{1};
  int accepted = 0;
  for (int round = 0; round < 20'000; ++round) {
    auto cron = fmt::format("{}/20 0-2,23 * * *", round % 60);
    for (int i = 0; i < 2; ++i)
      cron.replace(random() % cron.size(), random() % 3, 1, letters[random() % letters.size()]);
    const auto when = cron_expression::parse(cron, zones[random() % zones.size()]);
    if (!when)
      continue;
    ++accepted;
    const auto first_ms = when->next_after(midnight_ms(days[random() % days.size()]));
    auto run_ms = first_ms;
    for (int i = 0; i < 20; ++i) {
      const auto next_ms = when->next_after(run_ms);
      BOOST_TEST_REQUIRE(next_ms > run_ms, cron);
      const auto between_ms = std::uniform_int_distribution{run_ms, next_ms - 1}(random);
      BOOST_TEST_REQUIRE(when->next_after(between_ms) == next_ms, cron);
      BOOST_TEST_REQUIRE(when->last_since(first_ms, between_ms) == run_ms, cron);
      run_ms = next_ms;
    }
  }
  BOOST_TEST(accepted > 200);
}
