// How many emails a problem causes over days, with the default settings.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "server/alerts/alert_book.hpp"

#include <vector>

using namespace touchline::operator_alerts;

namespace {

constexpr int minute_s = 60;
constexpr int day_s = 86'400;

struct emailed_book {
  void run(int seconds, bool has_problem, bool is_complete = true) {
    constexpr int step_s = 10;
    const auto found = has_problem ? problem_texts{{key, "Ada's details"}} : problem_texts{};
    for (int i = 0; i < seconds; i += step_s) {
      book.observe(found, int64_t{step_s} * 1'000, is_complete);
      if (can_send && book.unsent() > 0) {
        sent.push_back(book.all().at(key).news);
        book.mark_sent();
      }
    }
  }

  void restart() {
    const auto saved = book.save();
    book = alert_book{settings};
    book.load(saved);
  }

  bool has_sent(const std::vector<alert_news>& expected) const { return sent == expected; }

  touchline::server::alert_settings settings;
  problem_key key{"job-failing", 0, "backup"};
  alert_book book{settings};
  bool can_send = true;
  std::vector<alert_news> sent;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(brief_problems_are_not_reported, emailed_book) {
  for (int i = 0; i < 10; ++i) {
    run(30, true);
    run(10 * minute_s, false);
  }
  BOOST_TEST(sent.empty());
  BOOST_TEST(book.all().empty());
}

BOOST_FIXTURE_TEST_CASE(reminders_are_daily_and_bounded_across_restarts, emailed_book) {
  for (size_t day = 1; day <= 12; ++day) {
    run(day_s, true);
    BOOST_TEST(sent.size() == std::min<size_t>(day, 1 + max_reminders));
    restart();
  }
  sent.clear();
  run(2 * day_s, false);
  BOOST_TEST(has_sent({alert_news::ended}));
  BOOST_TEST(book.all().empty());
}

BOOST_AUTO_TEST_CASE(no_rate_of_flapping_causes_a_flood) {
  for (const int gap_minutes : {1, 6, 11, 21, 41, 81, 161, 321}) {
    emailed_book x;
    for (int s = 0; s < day_s; s += (1 + gap_minutes) * minute_s) {
      x.run(minute_s, true);
      x.run(gap_minutes * minute_s, false);
    }
    BOOST_TEST(!x.sent.empty());
    BOOST_TEST(x.sent.size() <= (gap_minutes == 1 ? 1U : 14U),
               gap_minutes << ": " << x.sent.size());
  }
}

BOOST_FIXTURE_TEST_CASE(a_problem_does_not_end_while_the_server_cannot_check_it, emailed_book) {
  run(minute_s, true);
  run(day_s, false, false);
  for (int i = 0; i < 10; ++i) {
    restart();
    run(2 * minute_s, false);
  }
  BOOST_TEST(has_sent({alert_news::began}));
}

BOOST_FIXTURE_TEST_CASE(a_problem_that_ended_unreported_makes_one_email, emailed_book) {
  can_send = false;
  run(minute_s, true);
  run(2 * day_s, false);
  restart();
  can_send = true;
  run(day_s, false);
  BOOST_TEST(has_sent({alert_news::missed}));
}

BOOST_FIXTURE_TEST_CASE(details_are_not_saved_and_damaged_lines_are_ignored, emailed_book) {
  run(minute_s, true);
  BOOST_TEST(book.save().find("Ada") == std::string::npos);
  for (const auto* line : {"x", "x 0 \"\" 9 0 0 0 0", "x 0 \"\" 1 9 0 0 0", "x 0 \"\" 1 0 0 0 99"})
    book.load(line);
  BOOST_TEST(book.all().size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_full_book_makes_room_when_a_problem_has_ended, emailed_book) {
  for (uint32_t peer = 0; peer <= max_alerts; ++peer)
    book.raise({"unreachable", peer}, {});
  BOOST_TEST(book.all().size() == max_alerts);
  book.observe({}, recurrence_ms, true);
  book.mark_sent();
  run(minute_s, true);
  BOOST_TEST(has_sent({alert_news::began}));
}
