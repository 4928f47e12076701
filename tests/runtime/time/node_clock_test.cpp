// When a node doubts its clock, and when it trusts it again.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/time/node_clock.hpp"

#include <array>
#include <memory>

using namespace touchline;

namespace {

constexpr int64_t minute = 60'000;
constexpr int64_t hour = 60 * minute;
constexpr int64_t day = 24 * hour;
constexpr int64_t year = 365 * day;
constexpr int64_t first_ms = 1'800'000'000'000;

/// A machine whose time of day is wrong by `error_ms`, and the node on it.
struct machine : actors::clock {
  int64_t true_ms = first_ms;
  int64_t error_ms = 0;
  int64_t booted_ms = first_ms;
  actors::runtime_options options;
  std::unique_ptr<actors::node_clock> node;

  machine() { install(); }

  int64_t now_ms() const override { return true_ms + error_ms; }
  int64_t steady_ms() const override { return true_ms - booted_ms; }

  void install() { node = std::make_unique<actors::node_clock>(*this, std::nullopt, options); }

  void run(int64_t ms) {
    node->update(1);
    for (const auto end_ms = true_ms + ms; true_ms < end_ms; node->update(1))
      true_ms = std::min(end_ms, true_ms + (minute / 6));
  }

  void restart(int64_t down_ms, int64_t trust_delay_ms = day) {
    const auto saved = node->state();
    booted_ms = true_ms += down_ms;
    options.clock_trust_delay_ms = trust_delay_ms;
    node = std::make_unique<actors::node_clock>(*this, saved, options);
  }

  /// The clock changes while the node is down.
  void restart_with(int64_t new_error_ms, int64_t down_ms) {
    const auto saved = node->state();
    booted_ms = true_ms += down_ms;
    error_ms = new_error_ms;
    node = std::make_unique<actors::node_clock>(*this, saved, options);
  }

  bool doubts() const { return node->read().doubt.is_doubted(); }
  int64_t earliest_ms() const { return node->read().earliest_ms(); }
  int64_t plausible_ms() const { return node->read().plausible_ms(); }
};

struct three_machines {
  std::array<machine, 3> all;

  three_machines() { gossip(); }

  /// Among the first `count`, after `ms`.
  void gossip(uint32_t count = 3, int64_t ms = minute) {
    for (auto& x : all)
      x.true_ms += ms;
    for (int round = 0; round < 2; ++round)
      for (uint32_t to = 0; to < count; ++to) {
        for (uint32_t from = 0; from < count; ++from)
          if (from != to)
            all.at(to).node->hear(from, all.at(from).node->report());
        all.at(to).node->update(all.size());
      }
  }
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_jump_is_doubted_at_once_and_until_it_is_corrected, machine) {
  for (const auto wrong_by : {2 * minute, day, 10 * year, -2 * minute, -day, -10 * year}) {
    error_ms = wrong_by;
    BOOST_TEST(node->now_ms() == true_ms + wrong_by);
    BOOST_TEST(node->read().earliest_ms() == std::min(true_ms, true_ms + wrong_by));
    BOOST_TEST(node->read().latest_ms() == std::max(true_ms, true_ms + wrong_by));
    run(minute);
    BOOST_TEST(doubts());
    error_ms = 0;
    BOOST_TEST(!doubts());
    run(minute);
  }
}

BOOST_FIXTURE_TEST_CASE(small_steps_are_trusted_but_do_not_add_up_unnoticed, machine) {
  error_ms = 40'000;
  run(10'000);
  BOOST_TEST(!doubts());
  error_ms = 80'000;
  BOOST_TEST(doubts());
}

BOOST_FIXTURE_TEST_CASE(a_new_time_is_trusted_after_a_day_or_after_the_length_of_the_jump,
                        machine) {
  for (const auto& [jump, delay] : {std::pair{year, day}, {-year, day}, {hour, hour}}) {
    error_ms += jump;
    run(delay - minute);
    BOOST_TEST(doubts());
    run(minute);
    BOOST_TEST(!doubts());
  }
}

BOOST_FIXTURE_TEST_CASE(another_jump_does_not_inherit_the_running_time, machine) {
  error_ms = 40 * day;
  run(23 * hour);
  error_ms = year;
  run(2 * hour);
  BOOST_TEST(earliest_ms() == true_ms + (40 * day));
}

BOOST_FIXTURE_TEST_CASE(a_start_is_compared_with_the_saved_time, machine) {
  restart(4 * minute);
  BOOST_TEST(!doubts());
  const auto stopped_ms = true_ms;
  restart(90 * day);
  BOOST_TEST(node->now_ms() == true_ms);
  BOOST_TEST(earliest_ms() == stopped_ms);
  // Running time adds up over restarts, and a restart alone confirms nothing.
  run(20 * hour);
  restart(minute);
  BOOST_TEST(doubts());
  run(4 * hour);
  BOOST_TEST(!doubts());

  error_ms = year;
  restart(3 * minute);
  error_ms = 0;
  run(0);
  BOOST_TEST(!doubts());

  error_ms = -year;
  restart(0);
  BOOST_TEST(node->read().latest_ms() == true_ms);
  restart(0, 0);
  restart(0);
  BOOST_TEST(!doubts());
}

BOOST_FIXTURE_TEST_CASE(a_server_that_is_off_every_night_still_reaches_each_date, machine) {
  for (int night = 0; night < 30; ++night) {
    restart(16 * hour);
    run(8 * hour);
    BOOST_TEST(true_ms - earliest_ms() < 6 * day);
  }
}

BOOST_AUTO_TEST_CASE(an_outage_is_plausible_up_to_the_setting) {
  for (const auto limit : {30 * day, 2 * day})
    for (const auto gap : {6 * minute, day, limit, limit + hour, year}) {
      machine x;
      x.options.plausible_outage_ms = limit;
      x.restart(gap);
      BOOST_TEST(x.earliest_ms() == first_ms);
      BOOST_TEST(x.plausible_ms() == (gap <= limit ? x.true_ms : first_ms));
    }
}

BOOST_FIXTURE_TEST_CASE(a_jump_is_not_plausible_even_after_a_restart, machine) {
  restart(7 * day);
  error_ms = 3 * day;
  run(minute);
  BOOST_TEST(plausible_ms() == true_ms);
  restart(2 * day);
  BOOST_TEST(plausible_ms() == true_ms);
  restart_with(0, hour);
  BOOST_TEST(plausible_ms() == true_ms);
}

BOOST_AUTO_TEST_CASE(a_clock_that_is_wrong_at_the_start_counts_once_it_is_corrected) {
  for (const auto wrong_by : {-50 * year, -10 * day, 10 * day, year})
    for (const auto is_stopped : {false, true}) {
      machine x;
      x.restart(20 * day);
      x.restart_with(wrong_by, 7 * day);
      x.run(10 * minute);
      if (is_stopped)
        x.restart_with(0, minute);
      x.error_ms = 0;
      x.run(minute);
      // A time after the trusted one was taken for right, so its correction is a jump.
      if (wrong_by != -10 * day || is_stopped)
        BOOST_TEST(x.plausible_ms() == x.true_ms, wrong_by / day << " days, " << is_stopped);
      x.error_ms = 5 * day;
      x.run(minute);
      BOOST_TEST(x.plausible_ms() <= x.true_ms);
      BOOST_TEST(x.earliest_ms() < first_ms + hour);
    }
}

BOOST_FIXTURE_TEST_CASE(a_server_that_runs_two_hours_a_week_catches_up_after_a_day, machine) {
  for (int week = 1; week <= 13; ++week) {
    restart((7 * day) - (2 * hour));
    BOOST_TEST(plausible_ms() == true_ms);
    run(2 * hour - minute);
    BOOST_TEST(doubts() == (week < 13));
  }
}

BOOST_FIXTURE_TEST_CASE(a_late_start_needs_an_hour_of_its_own, machine) {
  restart(7 * day);
  run(day - minute);
  restart_with(20 * day, 0);
  run(hour - minute);
  BOOST_TEST(earliest_ms() == true_ms);
  run(minute);
  BOOST_TEST(!doubts());
}

BOOST_FIXTURE_TEST_CASE(an_operator_confirms_only_the_time_that_the_node_has, machine) {
  for (const auto gap : {day, year}) {
    restart(gap);
    BOOST_TEST(!node->confirm(true_ms + hour));
    run(0);
    BOOST_TEST(doubts());
    BOOST_TEST(node->confirm(true_ms));
    run(0);
    BOOST_TEST(!doubts());
    restart(minute);
    BOOST_TEST(!doubts());
  }
}

BOOST_FIXTURE_TEST_CASE(a_new_command_from_a_wrong_clock_is_doubted, machine) {
  BOOST_TEST(!node->doubt_about(true_ms - 1'000, true).is_doubted());
  BOOST_TEST(node->doubt_about(true_ms - year, true).behind_ms == year);
  BOOST_TEST(node->doubt_about(true_ms + year, true).ahead_ms == year);
  BOOST_TEST(!node->doubt_about(true_ms - year, false).is_doubted());
}

BOOST_FIXTURE_TEST_CASE(a_node_uses_the_time_of_the_majority, three_machines) {
  all[0].error_ms = year;
  BOOST_TEST(all[0].node->now_ms() == all[1].true_ms);
  // It never comes to trust its own, even with only one peer left.
  for (const auto count : {3U, 2U}) {
    gossip(count, 2 * day);
    BOOST_TEST(all[0].node->now_ms() == all[1].true_ms);
    BOOST_TEST(all[0].node->system_error_ms() == year);
    BOOST_TEST(all[1].node->system_error_ms() == 0);
    BOOST_TEST(!all[0].doubts());
  }
}

BOOST_FIXTURE_TEST_CASE(a_majority_that_jumps_together_confirms_nothing, three_machines) {
  for (auto& x : all)
    x.error_ms = year;
  gossip();
  // Nor does a node with a new data directory, which knows no better.
  all[2].install();
  gossip();
  gossip(2);
  gossip();
  for (const auto& x : all)
    BOOST_TEST(x.earliest_ms() == x.true_ms);
  gossip(3, day);
  for (const auto& x : all)
    BOOST_TEST(!x.doubts());
}

BOOST_FIXTURE_TEST_CASE(an_outage_counts_as_far_as_the_majority_has_seen_it, three_machines) {
  all[0].restart_with(10 * day, 7 * day);
  all[1].restart(7 * day);
  all[2].restart(7 * day);
  for (const auto count : {2U, 3U}) {
    gossip(count);
    for (uint32_t i = 0; i < count; ++i) {
      BOOST_TEST(all.at(i).plausible_ms() == all.at(i).true_ms);
      BOOST_TEST(all.at(i).earliest_ms() < first_ms + hour);
    }
  }
}

BOOST_FIXTURE_TEST_CASE(a_node_that_was_down_trusts_what_the_majority_trusts, three_machines) {
  all[0].true_ms += year;
  all[1].true_ms += year;
  all[2].restart(year);
  BOOST_TEST(all[2].doubts());
  gossip();
  BOOST_TEST(!all[2].doubts());
  BOOST_TEST(all[2].node->state().trusted_ms == all[2].true_ms);
}
