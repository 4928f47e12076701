// Days, times and scores as people write them.
#define BOOST_TEST_DYN_LINK
#include "league/files/dates/written_day.hpp"
#include "league/files/tables/written_score.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

using namespace touchline::league;

namespace {

std::string day(const std::string& text, int first_year = 0) {
  const auto read = read_written_day(text, first_year);
  if (!read)
    return "none";
  const auto certain = read->certain();
  if (!certain)
    return read->day_first->to_string() + " or " + read->month_first->to_string();
  return certain->to_string() + (read->time ? ' ' + read->time->to_string() : "");
}

std::string time(const std::string& text) {
  const auto read = read_written_time(text);
  return read ? read->to_string() : "none";
}

std::string pair(const std::optional<score>& x) {
  return x ? std::to_string(x->home) + '-' + std::to_string(x->away) : "";
}

// "full time|half time|extra time|shoot-out".
std::string score_of(const std::string& text) {
  const auto read = read_written_score(text);
  return !read ? "none"
               : pair(read->full_time) + '|' + pair(read->half_time) + '|' + pair(read->extra_time)
                   + '|' + pair(read->shoot_out);
}

} // namespace

BOOST_AUTO_TEST_CASE(days_are_read_however_they_are_written) {
  for (const auto* text :
       {"2026-09-05", "05.09.2026", "5.9.26", "5. September 2026", "5 septembre 2026",
        "sam. 5 sept. 2026", "Sat Sep 5 2026", "Sat Sep/5 2026", "Saturday, 5 September 2026",
        "5 de septiembre de 2026", "5 settembre 2026", "5 września 2026", "2026/09/05", "20260905",
        "Samstag, 05.09.2026", "5-Sep-26", "46270"})
    BOOST_TEST(day(text) == "2026-09-05", text << " is " << day(text));
  BOOST_TEST(day("mar 10 mar 2026") == "2026-03-10");
  BOOST_TEST(day("14/08/93") == "1993-08-14");
}

BOOST_AUTO_TEST_CASE(a_day_may_have_its_time_beside_it) {
  for (const auto* text : {"2026-09-05T15:00:00Z", "2026-09-05 15:00", "05/09/2026 3:00 PM",
                           "05.09.2026, 15:00 Uhr", "46270.625"})
    BOOST_TEST(read_written_day(text, 0)->time->to_string() == "15:00", text);
  BOOST_TEST(read_written_day("2026-09-05T15:00:00+05:30", 0)->time->offset.value() == 330);
}

BOOST_AUTO_TEST_CASE(day_and_month_are_told_apart_only_where_they_can_be) {
  BOOST_TEST(day("05/09/2026") == "2026-09-05 or 2026-05-09");
  BOOST_TEST(day("25/09/2026") == "2026-09-25");
  BOOST_TEST(day("9/25/2026") == "2026-09-25");
  BOOST_TEST(day("09/09/2026") == "2026-09-09");
}

BOOST_AUTO_TEST_CASE(a_day_without_a_year_is_in_the_season) {
  BOOST_TEST(day("Sat Aug 16", 2025) == "2025-08-16");
  BOOST_TEST(day("10.01.", 2025) == "2026-01-10");
  BOOST_TEST(day("10.01.") == "none");
}

BOOST_AUTO_TEST_CASE(what_is_no_day_is_none) {
  for (const auto* text : {"", "Ash", "2026-13-05", "31.02.2026", "2-1", "15:00", "1", "Round 12"})
    BOOST_TEST(day(text) == "none", text << " is " << day(text));
}

BOOST_AUTO_TEST_CASE(a_day_or_month_above_255_is_not_a_date) {
  for (const auto* text : {"2026-09-262", "2026-265-05", "13/265/2026", "September 262 2026"})
    BOOST_TEST(day(text) == "none", text << " is " << day(text));
}

BOOST_AUTO_TEST_CASE(times_are_read_however_they_are_written) {
  for (const auto* text : {"15:00", "15.00", "15h00", "15:00:00", "3 pm", "3:00 PM", "15 Uhr",
                           "1500", "0.625", "15:00 UTC+3"})
    BOOST_TEST(time(text) == "15:00", text << " is " << time(text));
  BOOST_TEST(time("12:30 am") == "00:30");
  for (const auto* text : {"", "25:00", "15:61", "noon", "3"})
    BOOST_TEST(time(text) == "none", text << " is " << time(text));
}

BOOST_AUTO_TEST_CASE(scores_are_read_however_they_are_written) {
  for (const auto* text : {"2-1", "2 - 1", "2:1", "2 : 1", "2–1", "2-1*"})
    BOOST_TEST(score_of(text) == "2-1|||", text << " is " << score_of(text));
  BOOST_TEST(score_of("2:1 (1:0)") == "2-1|1-0||");
  BOOST_TEST(score_of("3-5 pen. 2-2 a.e.t. (1-1, 1-0)") == "1-1|1-0|2-2|3-5");
  BOOST_TEST(score_of("1-1 a.e.t. (1-1, 0-0), 5-4 pen.") == "1-1|0-0|1-1|5-4");
  for (const auto* text : {"", "-", "–", "-:-", "v", "vs."})
    BOOST_TEST(score_of(text) == "|||", text << " is " << score_of(text));
  for (const auto* text : {"2", "two-one", "2-1-0-3-4", "about 2-1", "100-1"})
    BOOST_TEST(score_of(text) == "none", text << " is " << score_of(text));
}

BOOST_AUTO_TEST_CASE(what_became_of_a_match_is_understood_in_several_languages) {
  for (const auto* text : {"Postponed", "P-P", "verlegt", "reporté", "Aplazado", "rinviata"})
    BOOST_TEST((read_written_score(text)->status == match_status::postponed), text);
  BOOST_TEST((read_written_score("Abgebrochen")->status == match_status::abandoned));
  BOOST_TEST((read_written_score("H-W")->awarded == award::home));
  for (const auto* text : {"w/o", "W.O.", "walkover", "3-0 w/o", "3:0 (w.o.)", "3-0 awarded"})
    BOOST_TEST((read_written_score(text)->status == match_status::awarded), text);
  BOOST_TEST(score_of("3-0 w/o") == "3-0|||");
  for (const auto* text : {"home walkover", "3-0 (home walkover)", "3-0 (awarded to the hosts)"})
    BOOST_TEST((read_written_score(text)->awarded == award::home), text);
  for (const auto* text : {"away walkover", "0-3 (away walkover)", "0-3 (awarded to the visitors)"})
    BOOST_TEST((read_written_score(text)->awarded == award::away), text);
  BOOST_TEST(score_of("0-3 (away walkover)") == "0-3|||");
}
