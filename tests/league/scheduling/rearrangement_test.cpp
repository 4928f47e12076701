// New dates for postponed and double-booked matches.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "server/seasons/schedules/schedule_rearrangement.hpp"
#include "tests/league/scheduling/made_up_leagues.hpp"

using namespace touchline;
using namespace touchline::testing::leagues;

namespace {

void postpone_match(Fixture& x) {
  x.set_postponed_from(x.date());
  x.clear_date();
  x.clear_time();
  x.set_state(POSTPONED);
  x.set_revision(x.revision() + 1);
}

Fixture& add_match(LeagueSeason& season, const std::string& home, const std::string& away,
                   const std::string& date) {
  auto& list = *division_of(season, home).mutable_list();
  auto& x = *list.add_fixtures();
  x.set_number(static_cast<uint32_t>(list.fixtures_size()));
  x.set_home(home);
  x.set_away(away);
  x.set_date(date);
  x.set_time("10:30");
  return x;
}

void appoint(LeagueSeason& season, const Fixture& match, const std::string& referee) {
  auto& x = *division_of(season, match.home()).add_referees();
  x.set_number(match.number());
  x.set_account(referee);
  x.set_name(referee);
}

/// Rearranges, and applies the change to the season.
Rearrangement rearrange(LeagueSeason& season, const std::string& today,
                        const RearrangeRequest& asked = {}) {
  const auto found = server::rearrange_schedule(season, asked, day_of(today));
  BOOST_TEST_REQUIRE(found.has_value(), (found ? "" : found.error().text));
  int shown = 0;
  for (const auto& division : found->change().divisions())
    for (const auto& change : division.matches()) {
      auto& x = *season.mutable_divisions(division.league().back() - '1')
                   ->mutable_list()
                   ->mutable_fixtures(static_cast<int>(change.number()) - 1);
      BOOST_TEST(found->matches(shown).before().DebugString() == x.DebugString());
      BOOST_TEST((change.has_revision() && change.revision() == x.revision()));
      if (x.state() == ABANDONED)
        x.set_abandoned_on(x.date());
      x.set_date(change.date());
      x.set_time(change.time());
      x.set_pitch(change.has_pitch() ? change.pitch() : x.pitch());
      x.set_revision(x.revision() + 1);
      x.clear_state();
      x.clear_postponed_from();
      BOOST_TEST(found->matches(shown++).after().DebugString() == x.DebugString());
    }
  BOOST_TEST(shown == found->matches_size());
  return *found;
}

RearrangeRequest only(uint32_t number) {
  RearrangeRequest asked;
  asked.add_matches()->set_league("town.1");
  asked.mutable_matches(0)->set_number(number);
  return asked;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_postponed_date_goes_to_the_next_spare_one_in_all_divisions) {
  auto season = league_of({8, 8});
  share_ground(season, {"a1", "b1"});
  const auto draft = accept_draft(season);
  const auto lost = season.divisions(0).list().fixtures(8).date();
  for (auto& entry : *season.mutable_divisions())
    for (auto& x : *entry.mutable_list()->mutable_fixtures())
      if (x.date() == lost)
        postpone_match(x);
  const auto found = rearrange(season, days_after(lost, -2));
  BOOST_TEST(found.matches_size() == 8);
  BOOST_TEST(found.problems().empty());
  for (const auto& x : found.matches()) {
    BOOST_TEST(x.after().date() == *std::ranges::upper_bound(draft.spare_dates(), lost));
    BOOST_TEST(x.after().round() == "Round 3");
  }
  BOOST_TEST(rearrange(season, lost).change().divisions().empty());
}

BOOST_AUTO_TEST_CASE(a_match_avoids_everything_that_is_closed_or_booked) {
  auto season = league_of({4, 2});
  *share_ground(season, {"a1", "b1"}).add_closed() = dates(sunday(3));
  postpone_match(add_match(season, "a1", "a2", sunday(1)));
  appoint(season, season.divisions(0).list().fixtures(0), "Rita");
  add_match(season, "a3", "a2", sunday(2));
  add_match(season, "b1", "b2", sunday(4));
  appoint(season, add_match(season, "a3", "a4", sunday(5)), "Rita");
  *season.mutable_calendar()->add_closed() = dates(sunday(6));
  add_rule(season, TEAM_UNAVAILABLE, {"a2"}, {dates(sunday(7))});
  add_rule(season, NOT_AT_HOME, {"a1"}, {dates(sunday(8))}).set_preference(true);
  auto& by_club = *season.mutable_divisions(1)->add_closed();
  by_club.set_team("b1");
  by_club.add_days()->set_from(sunday(9));
  *season.mutable_calendar()->add_midweek() = match_day(3, {"18:30"});
  const auto found = rearrange(season, sunday(0));
  BOOST_TEST_REQUIRE(found.matches_size() == 1);
  BOOST_TEST(found.matches(0).after().date() == sunday(10));
}

BOOST_AUTO_TEST_CASE(of_two_matches_on_one_pitch_one_gets_the_later_kick_off) {
  auto season = league_of({2, 2});
  season.mutable_calendar()->mutable_days(0)->add_kick_offs("14:00");
  share_ground(season, {"a1", "b1"});
  add_match(season, "a1", "a2", sunday(4));
  add_match(season, "b1", "b2", sunday(4));
  const auto found = rearrange(season, sunday(0));
  BOOST_TEST_REQUIRE(found.matches_size() == 1);
  BOOST_TEST(found.matches(0).after().date() == sunday(4));
  BOOST_TEST(found.matches(0).after().time() == "14:00");
}

BOOST_AUTO_TEST_CASE(a_past_match_moves_only_if_its_date_is_closed_or_it_was_abandoned) {
  auto season = league_of({6});
  add_match(season, "a1", "a2", sunday(1));
  add_match(season, "a3", "a4", sunday(2));
  add_match(season, "a5", "a6", sunday(1)).set_state(ABANDONED);
  add_match(season, "a1", "a5", sunday(2)).mutable_score()->set_home(1);
  add_match(season, "a2", "a6", sunday(2)).set_state(VOID);
  *season.mutable_calendar()->add_closed() = dates(sunday(2));
  RearrangeRequest asked;
  asked.set_start(sunday(0));
  const auto found = rearrange(season, days_after(sunday(3), 1), asked);
  BOOST_TEST_REQUIRE(found.matches_size() == 2);
  for (const auto& x : found.matches()) {
    BOOST_TEST((x.after().home() == "a3" || x.after().home() == "a5"));
    BOOST_TEST(x.after().date() == sunday(4));
  }
}

BOOST_AUTO_TEST_CASE(a_named_match_gets_another_date_and_nothing_else_moves) {
  auto season = league_of({4});
  add_match(season, "a1", "a2", sunday(4));
  postpone_match(add_match(season, "a3", "a4", sunday(4)));
  add_match(season, "a1", "a3", sunday(1)).mutable_score()->set_home(1);
  const auto found = rearrange(season, sunday(2), only(1));
  BOOST_TEST_REQUIRE(found.matches_size() == 1);
  BOOST_TEST(found.matches(0).after().date() == sunday(5));
  const auto refusal = [&](const RearrangeRequest& asked) {
    return server::rearrange_schedule(season, asked, day_of(sunday(2))).error();
  };
  BOOST_TEST(refusal(only(3)).text.starts_with("Team a1 v Team a3 cannot be rearranged"));
  BOOST_TEST((refusal(only(4)).code == NOT_FOUND));
  auto asked = only(1);
  asked.set_start("31/02");
  BOOST_TEST(mentions(refusal(asked).text, "not a valid date"));
}

BOOST_AUTO_TEST_CASE(an_agreed_date_stays_unless_a_team_cannot_play_on_it) {
  auto season = league_of({6});
  add_match(season, "a1", "a2", sunday(35));
  add_match(season, "a3", "a4", sunday(4));
  add_match(season, "a5", "a6", sunday(4));
  *add_rule(season, HOME_DAY, {"a3"}).mutable_home_day() = match_day(5, {"19:45"});
  BOOST_TEST(rearrange(season, sunday(0)).matches().empty());
  add_rule(season, TEAM_UNAVAILABLE, {"a4"}, {dates(sunday(4))});
  add_rule(season, NOT_AT_HOME, {"a5", "a-6"}, {dates(sunday(4))});
  const auto found = rearrange(season, sunday(0));
  BOOST_TEST(found.matches_size() == 2);
  BOOST_TEST_REQUIRE(found.problems_size() == 1);
  BOOST_TEST(found.problems(0).rule() == 3U);
}

BOOST_AUTO_TEST_CASE(a_pitch_in_another_case_is_the_same_pitch) {
  auto season = league_of({2, 2});
  auto& ground = share_ground(season, {"a1", "b1"});
  ground.clear_pitches();
  ground.add_pitches("Top");
  ground.add_pitches("Low");
  add_match(season, "a1", "a2", sunday(4)).set_pitch("Top");
  add_match(season, "b1", "b2", sunday(4)).set_pitch("top");
  const auto found = rearrange(season, sunday(0));
  BOOST_TEST_REQUIRE(found.matches_size() == 1);
  BOOST_TEST(found.matches(0).after().pitch() == "Low");
}

BOOST_AUTO_TEST_CASE(a_play_off_on_a_closed_pitch_keeps_its_date_after_the_season) {
  auto season = league_of({2});
  auto& ground = share_ground(season, {"a1"});
  ground.clear_pitches();
  ground.add_pitches("Top");
  ground.add_pitches("Low");
  ground.add_closed_pitches()->set_pitch("Top");
  *ground.mutable_closed_pitches(0)->mutable_dates() = dates(sunday(35));
  auto& match = add_match(season, "a1", "a2", sunday(35));
  match.set_play_off(true);
  match.set_pitch("Top");
  match.set_time("15:00");
  const auto found = rearrange(season, sunday(33));
  BOOST_TEST_REQUIRE(found.matches_size() == 1);
  const auto& after = found.matches(0).after();
  BOOST_TEST((after.date() == sunday(35) && after.time() == "15:00" && after.pitch() == "Low"));
}

BOOST_AUTO_TEST_CASE(a_ground_is_closed_while_all_of_its_pitches_are) {
  const auto days = [](int first, int last) {
    return scheduling::closure{{day_of(sunday(first)), day_of(sunday(last))}};
  };
  const scheduling::ground park{
    2, {}, {{0, {days(1, 3), days(3, 6)}}, {1, {days(2, 4), days(6, 9)}}}};
  const scheduling::date_ranges both{days(2, 4).dates, days(6, 6).dates};
  for (auto day = day_of(sunday(0)); day < day_of(sunday(10)); day += std::chrono::days{1})
    BOOST_TEST(scheduling::includes(both, day) == park.is_closed({day, 600, 120}));
}

BOOST_AUTO_TEST_CASE(a_match_goes_to_the_date_that_a_rule_fixes) {
  auto season = league_of({2});
  add_match(season, "a1", "a2", sunday(4));
  add_rule(season, MATCH_ON, {"a1", "a2"}, {dates("2027-03-26")});
  BOOST_TEST(rearrange(season, sunday(0)).matches(0).after().date() == "2027-03-26");
}

BOOST_AUTO_TEST_CASE(a_match_that_fits_nowhere_is_reported_with_the_cause) {
  auto season = league_of({2, 2});
  share_ground(season, {"a1", "b1"});
  postpone_match(add_match(season, "a1", "a2", sunday(32)));
  add_match(season, "b1", "b2", sunday(33));
  const auto problem = [&](const std::string& today) {
    const auto found = rearrange(season, today);
    BOOST_TEST(found.matches().empty());
    return found.problems_size() == 1 ? found.problems(0).text() : "";
  };
  BOOST_TEST(problem(sunday(31))
             == "No date was found for Team a1 v Team a2 (Division A): on the dates on which both "
                "teams are free, Park 1 is fully booked. Add a kick-off time, choose another "
                "ground, or extend the season or add a midweek day in the calendar.");
  BOOST_TEST(mentions(problem(sunday(33)), "no match day left"));
  *season.mutable_calendar()->add_midweek() = match_day(3, {"18:30"});
  BOOST_TEST(rearrange(season, sunday(31)).matches(0).after().time() == "18:30");
}

BOOST_AUTO_TEST_CASE(an_old_league_keeps_its_winter_break) {
  auto season = league_of({10});
  accept_draft(season);
  season.clear_calendar();
  for (auto& x : *season.mutable_divisions(0)->mutable_list()->mutable_fixtures())
    if (x.round() == "Round 9")
      postpone_match(x);
  const auto found = rearrange(season, "2026-12-14");
  BOOST_TEST(found.matches_size() == 5);
  for (const auto& x : found.matches()) {
    BOOST_TEST(x.after().date() > "2027-01-10");
    BOOST_TEST(weekday_of(x.after().date()) == 7U);
    BOOST_TEST(x.after().time() == "10:30");
  }
}

BOOST_AUTO_TEST_CASE(in_random_leagues_every_match_gets_a_sound_date_or_a_reason) {
  size_t moved = 0;
  for (uint64_t seed = 101; seed <= 125; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      test_dice dice{seed};
      auto season = random_league(dice);
      accept_draft(season, 1);
      const auto today = sunday(static_cast<int>(dice.below(30)));
      *season.mutable_calendar()->add_closed() = dates(dice.any_sunday());
      for (auto& entry : *season.mutable_divisions())
        for (auto& x : *entry.mutable_list()->mutable_fixtures()) {
          if (dice.one_in(3))
            appoint(season, x, dice.one_in(2) ? "Rita" : "Sam");
          if (dice.one_in(5))
            postpone_match(x);
          else if (dice.one_in(10))
            x.set_date(dice.any_sunday());
        }
      const auto booked_before = double_booked_dates(season);
      const auto found = rearrange(season, today);
      const auto all = all_fixtures(season);
      for (const auto& x : found.matches()) {
        const auto& date = x.after().date();
        BOOST_TEST((today < date && date <= sunday(33)));
        BOOST_TEST(date != x.before().postponed_from());
        BOOST_TEST(!covers(season.calendar().closed(), date));
        for (const auto& rule : season.calendar().rules())
          BOOST_TEST((rule.preference() || !breaks(rule, x.after(), all)));
      }
      const auto booked = double_booked_dates(season);
      BOOST_TEST(std::ranges::includes(booked_before, booked));
      const auto is_reported = [&](const Fixture& x) {
        const auto title = "Team " + x.home() + " v Team " + x.away();
        return std::ranges::any_of(found.problems(),
                                   [&](auto& y) { return mentions(y.text(), title); });
      };
      for (const auto& x : all)
        if (x.date().empty() || covers(season.calendar().closed(), x.date()))
          BOOST_TEST(is_reported(x));
      for (const auto& date : booked)
        BOOST_TEST((date < today || std::ranges::any_of(all, [&](auto& x) {
                      return x.date() == date && is_reported(x);
                    })));
      moved += static_cast<size_t>(found.matches_size());
    }
  BOOST_TEST(moved > 100U);
}
