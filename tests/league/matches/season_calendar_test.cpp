// A season's calendar, and changes to matches in several divisions.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/season_calendar/calendar_check.hpp"
#include "tests/league/matches/two_divisions.hpp"

#include <algorithm>
#include <random>
#include <string>
#include <vector>

using namespace touchline;
using namespace touchline::testing;

namespace {

const std::string rained_off = R"(
  divisions {league: "town.1" matches {number: 1 postpone: true} matches {number: 2 postpone: true}}
  divisions {league: "town.2" matches {number: 1 postpone: true} matches {number: 2 postpone: true}}
  close {start: "2026-09-06" reason: "Rain"}
  reason: "Rain")";

reply_or_refusal undo(two_divisions& league, uint32_t change) {
  return league.ask_calendar<ScheduleUndo>("change: " + std::to_string(change));
}

MatchChange random_change(std::mt19937& random, uint32_t number) {
  const auto one_in = [&random](unsigned count) { return random() % count == 0; };
  MatchChange change;
  change.set_number(number);
  if (one_in(2))
    change.set_date("2027-06-1" + std::to_string(random() % 10));
  else if (one_in(3))
    change.set_postpone(true);
  else
    change.set_make_void(one_in(3));
  if (!change.date().empty() && one_in(2))
    change.set_time(one_in(2) ? "" : "14:00");
  if (one_in(4))
    change.set_ground(one_in(2) ? "" : "Rec");
  if (one_in(4))
    change.set_pitch(std::to_string(random() % 2));
  change.set_reverse(one_in(3));
  change.set_with_return_match(change.reverse() && one_in(2));
  return change;
}

ScheduleChange random_schedule_change(std::mt19937& random) {
  ScheduleChange request;
  for (const auto* league : {"town.2", "town.1"}) {
    auto& division = *request.add_divisions();
    division.set_league(league);
    for (uint32_t number = 1; number <= 12; ++number)
      if (random() % 6 == 0)
        *division.add_matches() = random_change(random, number);
  }
  request.add_close()->set_start("2027-01-1" + std::to_string(random() % 4));
  return request;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_calendar_is_stored_and_guarded_by_its_revision) {
  two_divisions league;
  BOOST_TEST(league.ask_calendar<CalendarGet>("").body<Calendar>().revision() == 0U);
  const std::string calendar = R"(calendar {
    start: "2026-09-06" end: "2027-04-25" days {weekday: 7 kick_offs: "10:30"}
    closed {start: "2026-12-20" end: "2027-01-10"}
    rules {kind: ALTERNATE_AT_HOME teams: "a" teams: "old/b"}} revision: 0)";
  const auto stored = league.ask_calendar<CalendarSet>(calendar).body<Calendar>();
  BOOST_TEST(stored.revision() == 1U);
  BOOST_TEST(shown(league.ask_calendar<CalendarGet>("").body<Calendar>()) == shown(stored));
  BOOST_TEST(league.ask_calendar<CalendarSet>(calendar).body<Calendar>().revision() == 1U);
  BOOST_TEST(league.ask_calendar<CalendarSet>("calendar {} revision: 0").code == CONFLICT);
  for (const std::string wrong :
       {"start: '2026-02-30'", "start: '2026-09-06' end: '2026-09-05'",
        "start: '2026-09-06' end: '2036-09-05'", "days {weekday: 8}",
        "days {weekday: 1} days {weekday: 1}", "midweek {weekday: 3 kick_offs: '7pm'}",
        "closed {start: '2027-01-10' end: '2026-12-20'}", "match_minutes: 1", "rules {teams: 'a'}",
        "rules {kind: TEAM_UNAVAILABLE teams: 'a'}", "rules {kind: HOME_DAY teams: 'a'}",
        "rules {kind: MATCH_ON teams: 'a' dates {start: '2026-09-06'}}",
        "division_days {league: 'No Key'}"})
    BOOST_TEST(
      league.ask_calendar<CalendarSet>("calendar {" + wrong + "}").code == INVALID_ARGUMENT, wrong);
  CalendarSet full;
  for (int year = 0; year < actors::max_date_ranges; ++year)
    full.mutable_calendar()->add_closed()->set_start(std::to_string(2100 + year) + "-01-01");
  BOOST_TEST(league.to_calendar(full).code == OK);
  BOOST_TEST(league.ask_calendar<ScheduleChange>(rained_off).is(INVALID_ARGUMENT, "at most 200"));
}

BOOST_AUTO_TEST_CASE(a_date_is_postponed_in_all_divisions_and_the_change_is_undone) {
  two_divisions league;
  league.ask<FixtureUpdate>("number: 1 time: '11:00'").body<Fixture>();
  const auto before = league.everything();
  const auto done = league.ask_calendar<ScheduleChange>(rained_off).body();
  BOOST_TEST(done.matches_size() == 4);
  BOOST_TEST(league.match(2, "town.2").state() == POSTPONED);
  BOOST_TEST(league.calendar.calendar().closed(0).reason() == "Rain");
  // The same again has nothing left to do.
  BOOST_TEST(league.ask_calendar<ScheduleChange>(rained_off).body().change() == 0U);
  BOOST_TEST(undo(league, done.change()).body().matches_size() == 4);
  BOOST_TEST(league.everything() == before);
  BOOST_TEST(undo(league, done.change()).code == NOT_FOUND);
  BOOST_TEST(league.ask<DecisionUndo>("number: 1").code == OK);
  BOOST_TEST(league.match(1).time() == "");
  BOOST_TEST(league.calendar.operations().empty());
}

BOOST_AUTO_TEST_CASE(a_refusal_in_one_division_changes_nothing_and_tells_nobody) {
  two_divisions league;
  league.play(2, 1, 0, "town.2");
  const auto before = league.everything();
  BOOST_TEST(league.ask_calendar<ScheduleChange>(rained_off).is(CONFLICT, "Division One: "));
  BOOST_TEST(league.everything() == before);
  BOOST_TEST(league.notices.empty());
  BOOST_TEST(league
               .ask_calendar<ScheduleChange>(
                 "divisions {league: 'town.9' matches {number: 1 postpone: true}}")
               .code
             == NOT_FOUND);
  BOOST_TEST(league.calendar.operations().empty());
}

BOOST_AUTO_TEST_CASE(a_result_at_any_moment_of_a_change_leaves_all_of_it_or_none) {
  int rolled_back = 0;
  for (int delivered = 0; delivered < 12; ++delivered) {
    two_divisions league;
    league.holds = true;
    league.ask_calendar<ScheduleChange>(rained_off);
    const auto command = league.last_command;
    for (int i = 0; i < delivered; ++i)
      league.deliver_one();
    league.holds = false;
    league.ask<ResultCreate>("number: 2 score {home: 1} date: '2026-09-06'", "town.2");
    const auto is_done = league.answers[command].code == OK;
    BOOST_TEST((is_done || league.answers[command].code == CONFLICT));
    for (const auto* division : {"town.1", "town.2"})
      BOOST_TEST((league.match(1, division).state() == POSTPONED) == is_done);
    BOOST_TEST(league.calendar.calendar().closed_size() == (is_done ? 1 : 0));
    BOOST_TEST(league.calendar.operations().empty());
    rolled_back += !is_done && league.match(1).revision() > 0 ? 1 : 0;
  }
  BOOST_TEST(rolled_back > 0);
}

BOOST_AUTO_TEST_CASE(a_change_is_not_undone_over_a_later_one) {
  two_divisions league;
  const auto change = league.ask_calendar<ScheduleChange>(rained_off).body().change();
  league.ask<FixtureUpdate>("number: 2 date: '2027-06-06'", "town.2").body<Fixture>();
  const auto before = league.everything();
  BOOST_TEST(undo(league, change).is(CONFLICT, "has been changed in the meantime"));
  BOOST_TEST(league.everything() == before);
  league.ask<DecisionUndo>("number: 2", "town.2").body<Changes>();
  BOOST_TEST(undo(league, change).body().matches_size() == 4);
}

BOOST_AUTO_TEST_CASE(a_division_with_another_key_must_have_joined_the_league) {
  two_divisions league;
  league.to_division(league.lists["town.1"], "eight").body<Changes>();
  for (const bool has_joined : {false, true}) {
    league.ask_calendar<ScheduleChange>(
      "divisions {league: 'eight' matches {number: 1 postpone: true}}");
    auto listed = parsed<ScheduleDivisionsListed>("pyramid: 'town' leagues: 'town.1'");
    listed.set_operation(league.calendar.last_operation());
    if (has_joined)
      listed.add_leagues("eight");
    league.tell_calendar(listed);
    BOOST_TEST(league.answers[league.last_command].code == (has_joined ? OK : INVALID_ARGUMENT));
    BOOST_TEST((league.match(1, "eight").state() == POSTPONED) == has_joined);
  }
}

BOOST_AUTO_TEST_CASE(operations_and_kept_changes_are_limited) {
  two_divisions league;
  for (int i = 0; i <= actors::max_kept_schedule_changes; ++i)
    league.ask_calendar<ScheduleChange>("close {start: '" + std::to_string(2100 + i) + "-01-01'}");
  BOOST_TEST(undo(league, 1).code == NOT_FOUND);
  BOOST_TEST(undo(league, 2).code == OK);
  league.holds = true;
  for (int i = 0; i < actors::max_schedule_operations; ++i)
    league.ask_calendar<ScheduleChange>(rained_off);
  BOOST_TEST(league.ask_calendar<ScheduleChange>(rained_off).code == OVERLOADED);
  league.deliver();
  BOOST_TEST(league.calendar.operations().empty());
  BOOST_TEST(league.match(1).revision() == 1U);
}

BOOST_AUTO_TEST_CASE(of_random_changes_the_preview_is_the_result_and_undo_restores_everything) {
  int accepted = 0;
  int refused = 0;
  for (unsigned seed = 0; seed < 60; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      std::mt19937 random{seed};
      two_divisions league;
      league.play(1 + static_cast<uint32_t>(random() % 12), 1, 0);
      league.ask<ResultCreate>("number: 3 abandoned: TO_BE_REPLAYED", "town.2");
      std::vector<std::pair<uint32_t, std::string>> made;
      for (int step = 0; step < 8; ++step) {
        const auto before = league.everything();
        auto request = random_schedule_change(random);
        request.set_preview(true);
        const auto preview = league.to_calendar(request);
        BOOST_TEST_REQUIRE(league.everything() == before);
        request.set_preview(false);
        const auto done = league.to_calendar(request);
        BOOST_TEST_REQUIRE(done.text == preview.text);
        if (done.code != OK) {
          ++refused;
          BOOST_TEST_REQUIRE(league.everything() == before);
          continue;
        }
        ++accepted;
        auto result = done.body();
        if (result.change() > 0)
          made.emplace_back(result.change(), before);
        result.clear_change();
        BOOST_TEST_REQUIRE(shown(result) == shown(preview.body()));
        for (const auto& x : result.matches()) {
          auto stored = league.match(x.after().number(), x.league());
          stored.clear_listed_slot();
          BOOST_TEST_REQUIRE(shown(stored) == shown(x.after()));
          BOOST_TEST_REQUIRE(x.after().round() == x.before().round());
        }
      }
      for (; !made.empty(); made.pop_back()) {
        undo(league, made.back().first).body();
        BOOST_TEST_REQUIRE(league.everything() == made.back().second);
      }
    }
  BOOST_TEST(accepted > 200);
  BOOST_TEST(refused > 20);
}

BOOST_AUTO_TEST_CASE(the_same_holds_for_random_batches_in_one_division) {
  int undone = 0;
  for (unsigned seed = 0; seed < 200; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      std::mt19937 random{seed};
      two_divisions league{4, 2 + seed % 3};
      const auto before = league.everything();
      FixturesChange request;
      *request.mutable_matches() = random_schedule_change(random).divisions(0).matches();
      request.set_preview(true);
      const auto preview = league.to_division(request);
      BOOST_TEST_REQUIRE(league.everything() == before);
      request.set_preview(false);
      const auto done = league.to_division(request);
      BOOST_TEST_REQUIRE((done.bytes == preview.bytes && done.text == preview.text));
      if (done.code == OK && !done.body().matches().empty()) {
        const auto result = done.body();
        DecisionUndo back;
        back.set_number(result.matches_size() == 1 ? result.matches(0).after().number() : 0);
        league.to_division(back).body<Changes>();
        ++undone;
      }
      BOOST_TEST_REQUIRE(league.everything() == before);
    }
  BOOST_TEST(undone > 100);
}
