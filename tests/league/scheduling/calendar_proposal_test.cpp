// Calendars that are inferred from fixtures, or made from the season before.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/season_calendar/calendar_check.hpp"
#include "server/seasons/schedules/calendar_proposal.hpp"
#include "tests/league/scheduling/made_up_leagues.hpp"

using namespace touchline;
using namespace touchline::testing::leagues;

BOOST_AUTO_TEST_CASE(days_times_and_breaks_are_inferred_from_the_fixtures) {
  auto season = league_of({12, 8});
  auto& stored = *season.mutable_calendar();
  *stored.add_closed() = dates("2027-02-13", "2027-03-07");
  stored.add_division_days()->set_league("town.2");
  *stored.mutable_division_days(0)->add_days() = match_day(6, {"14:00"});
  *add_rule(season, HOME_DAY, {"a1"}).mutable_home_day() = match_day(5, {"19:45"});
  const auto draft = accept_draft(season);
  season.clear_calendar();
  const auto inferred = server::working_calendar(season);
  BOOST_TEST(!actors::check_calendar(inferred));
  BOOST_TEST(inferred.start() == std::ranges::min(all_fixtures(season), {}, &Fixture::date).date());
  BOOST_TEST(inferred.end() == std::ranges::max(all_fixtures(season), {}, &Fixture::date).date());
  BOOST_TEST_REQUIRE(inferred.days_size() == 1);
  BOOST_TEST(inferred.days(0).DebugString() == match_day(7, {"10:30"}).DebugString());
  BOOST_TEST_REQUIRE(inferred.division_days_size() == 1);
  BOOST_TEST(inferred.division_days(0).days(0).DebugString()
             == match_day(6, {"14:00"}).DebugString());
  BOOST_TEST_REQUIRE(inferred.rules_size() == 1);
  BOOST_TEST(inferred.rules(0).teams(0) == "a1");
  BOOST_TEST(inferred.rules(0).home_day().DebugString() == match_day(5, {"19:45"}).DebugString());
  BOOST_TEST(inferred.closed_size() == 2);
  for (const auto* date : {"2026-12-20", "2027-01-10", "2027-02-14", "2027-03-07"})
    BOOST_TEST(covers(inferred.closed(), date), date);
}

BOOST_AUTO_TEST_CASE(a_calendar_that_only_closes_a_date_is_completed) {
  auto season = league_of({10});
  accept_draft(season);
  const auto complete = season.calendar().DebugString();
  BOOST_TEST(server::working_calendar(season).DebugString() == complete);
  season.clear_calendar();
  season.mutable_calendar()->set_revision(1);
  *season.mutable_calendar()->add_closed() = dates(sunday(3));
  const auto inferred = server::working_calendar(season);
  BOOST_TEST(inferred.revision() == 1U);
  BOOST_TEST(inferred.start() == sunday(0));
  BOOST_TEST(covers(inferred.closed(), sunday(3)));
  BOOST_TEST(covers(inferred.closed(), "2027-01-03"));
}

BOOST_AUTO_TEST_CASE(next_seasons_calendar_is_a_year_later_without_what_is_gone) {
  auto before = league_of({4});
  before.mutable_calendar()->set_revision(7);
  *before.mutable_calendar()->add_closed() = dates("2026-10-04");
  add_rule(before, NOT_AT_HOME, {"a1", "a4"}, {dates("2026-09-06", "2026-09-20")});
  add_rule(before, ALTERNATE_AT_HOME, {"a2", "a4"});
  auto season = league_of({3});
  season.clear_calendar();
  const auto next = server::calendar_after(before, season, 1);
  BOOST_TEST(!actors::check_calendar(next));
  BOOST_TEST(next.revision() == 0U);
  BOOST_TEST(next.start() == "2027-09-05");
  BOOST_TEST(next.end() == "2028-04-23");
  BOOST_TEST_REQUIRE(next.closed_size() == 1);
  BOOST_TEST(next.closed(0).DebugString() == dates("2027-12-19", "2028-01-09").DebugString());
  BOOST_TEST_REQUIRE(next.rules_size() == 1);
  BOOST_TEST(next.rules(0).teams_size() == 1);
  BOOST_TEST(next.rules(0).dates(0).end() == "2027-09-19");
}

BOOST_AUTO_TEST_CASE(christmas_and_new_year_keep_their_dates_in_later_seasons) {
  const auto moved = [](const DateRange& range, int years) {
    auto before = league_of({4});
    add_rule(before, MATCH_ON, {"a1", "a2"}, {range});
    const auto next = server::calendar_after(before, league_of({4}), years).rules(0).dates(0);
    return next.start() + ' ' + next.end();
  };
  BOOST_TEST(moved(dates("2026-12-26"), 1) == "2027-12-26 ");
  BOOST_TEST(moved(dates("2026-12-24", "2027-01-01"), 1) == "2027-12-24 2028-01-01");
  BOOST_TEST(moved(dates("2026-12-23"), 1) == "2027-12-22 ");
  BOOST_TEST(moved(dates("2026-12-20", "2027-01-02"), 2) == "2028-12-17 2029-01-01");
  BOOST_TEST(moved(dates("2026-12-23", "2027-01-03"), 3) == "2029-12-24 2030-01-06");
}
