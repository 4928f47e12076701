// A season as it is really played: moved, postponed, broken off, awarded, decided by committee.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/actors/played_season.hpp"

#include <algorithm>
#include <random>

using namespace touchline;
using namespace touchline::testing;
using boost::test_tools::per_element;

// -- a fixture lives ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_match_is_moved_as_often_as_needed_and_both_teams_hear_of_it) {
  played_season league;
  for (auto* date : {"2022-12-20", "2023-01-04"}) {
    auto moved = league.answer<Fixture>(update_of(2, date, "20:00"));
    BOOST_TEST(moved.date() == date);
    BOOST_TEST(moved.number() == 2u);
    for (auto* team : {"ash", "cedar"}) {
      auto& fixtures = league.team(team).fixtures();
      auto at = std::ranges::find(fixtures, 2u, &Fixture::number);
      BOOST_TEST_REQUIRE((at != fixtures.end()));
      BOOST_TEST(at->date() == date);
      BOOST_TEST(at->time() == "20:00");
    }
  }
  BOOST_TEST(league.fixture(2).revision() == 2u);
  BOOST_TEST(league.season.changes_nothing(three_teams()), "the old list moves it back");
  auto other = three_teams();
  other.mutable_fixtures(1)->set_date("2023-02-01");
  BOOST_TEST(league.answer<Changes>(other).text() == "1 match was rearranged.");
  BOOST_TEST(league.fixture(2).date() == "2023-02-01");
}

BOOST_AUTO_TEST_CASE(what_somebody_else_changed_meanwhile_is_not_changed_unseen) {
  const std::string meanwhile = "conflict: The ash v The birch has been changed by someone else. "
                                "Reload it and try again.";
  played_season league;
  auto first = update_of(1, "2022-12-20");
  first.set_revision(0);
  BOOST_TEST(league.answer<Fixture>(first).revision() == 1u);
  auto second = update_of(1, "2022-12-21");
  second.set_revision(0);
  BOOST_TEST(league.refusal_of(second) == meanwhile);
  // Two who say the same do not contradict each other.
  BOOST_TEST(league.answer<Fixture>(first).revision() == 1u);
  league.take(result_of(1, 2, 1));
  auto correct = result_of<ResultCorrect>(1, 3, 1);
  correct.set_revision(1);
  BOOST_TEST(league.refusal_of(correct) == meanwhile);
  ResultWithdraw withdraw;
  withdraw.set_number(1);
  withdraw.set_revision(1);
  BOOST_TEST(league.refusal_of(withdraw) == meanwhile);
  correct.set_revision(2);
  league.take(correct);
  BOOST_TEST(league.fixture(1).score().home() == 3u);
  // Who says no revision takes it as it is.
  withdraw.clear_revision();
  league.take(withdraw);
  BOOST_TEST(!league.fixture(1).has_score());
}

BOOST_AUTO_TEST_CASE(a_postponed_match_has_no_date_until_it_gets_one) {
  played_season league;
  auto x = league.answer<Fixture>(postponed(1));
  BOOST_TEST(x.state() == POSTPONED);
  BOOST_TEST(x.date() == "");
  BOOST_TEST(x.postponed_from() == "2022-08-11");
  BOOST_TEST(x.reason() == "snow");
  BOOST_TEST(league.refusal_of(result_of(1, 1, 0))
             == "invalid-argument: The ash v The birch was postponed and has no date. Enter the "
                "date on which it was played.");
  auto played = result_of(1, 1, 0);
  played.set_date("2022-12-20");
  league.take(played);
  BOOST_TEST(league.fixture(1).state() == PLAYED);
  BOOST_TEST(league.fixture(1).date() == "2022-12-20");
  BOOST_TEST(league.team("ash").fixtures(0).state() == SCHEDULED);
  BOOST_TEST(
    league.refusal_of(postponed(1)).starts_with("conflict: The ash v The birch already has the "));
}

BOOST_AUTO_TEST_CASE(what_is_no_date_time_or_fixture_is_refused) {
  played_season league;
  BOOST_TEST(league.refusal_of(update_of(7, "2022-12-20"))
             == "not-found: There is no match number 7 in the 2022-23 season.");
  BOOST_TEST(league.refusal_of(update_of(1, "20.12.2022"))
             == "invalid-argument: \"20.12.2022\" is not a valid date. Write it as YYYY-MM-DD.");
  for (auto* time : {"24:00", "7:30", "19:60", "8pm", "19:30:00"})
    BOOST_TEST(
      league.refusal_of(update_of(1, "2022-12-20", time))
        .starts_with(std::string{"invalid-argument: \""} + time + "\" is not a valid time"));
  FixtureUpdate nothing;
  BOOST_TEST(league.refusal_of(nothing)
             == "invalid-argument: Give the number of the match, or its home and away teams.");
}

BOOST_AUTO_TEST_CASE(a_match_is_added_and_removed_and_its_number_is_not_given_again) {
  played_season league;
  FixtureAdd add;
  add.set_home("ash");
  add.set_away("birch");
  add.set_date("2023-05-01");
  BOOST_TEST(league.answer<Fixture>(add).number() == 7u);
  BOOST_TEST(league.table().fixtures() == 7u);
  BOOST_TEST(league.team("ash").fixtures_size() == 5);
  auto by_name = result_of(0, 1, 0);
  by_name.set_home("ash");
  by_name.set_away("birch");
  BOOST_TEST(league.refusal_of(by_name)
             == "invalid-argument: The ash v The birch is in the fixture list more than once. Give "
                "the number of the match that you mean: 1 on 2022-08-11, 7 on 2023-05-01.");
  FixtureRemove remove;
  remove.set_number(7);
  league.take(remove);
  BOOST_TEST(league.list().fixtures_size() == 6);
  BOOST_TEST(league.team("ash").fixtures_size() == 4);
  BOOST_TEST(league.table().fixtures() == 6u);
  BOOST_TEST(league.refusal_of(remove).starts_with("not-found:"));
  BOOST_TEST(league.answer<Fixture>(add).number() == 8u);
}

// -- results --------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_match_that_was_broken_off_stands_is_replayed_or_is_annulled) {
  played_season league;
  auto stands = result_of(1, 2, 1);
  stands.set_abandoned(STANDS);
  stands.set_reason("fog");
  league.take(stands);
  BOOST_TEST(league.fixture(1).state() == ABANDONED);
  BOOST_TEST(league.table().results() == 1u);
  auto again = with_scorer(result_of(2, 1, 0), "ash", "Ada");
  league.take(again);
  auto replayed = result_of<ResultCorrect>(2, 1, 0);
  replayed.set_abandoned(TO_BE_REPLAYED);
  league.take(replayed);
  BOOST_TEST(league.fixture(2).state() == ABANDONED);
  BOOST_TEST(!league.fixture(2).has_score());
  BOOST_TEST(league.fixture(2).former_score().home() == 1u);
  BOOST_TEST(league.table().results() == 1u);
  BOOST_TEST(league.scorers() == 0u);
  league.take(update_of(2, "2022-10-01"));
  league.take(with_scorer(result_of(2, 0, 1), "cedar", "Cleo"));
  BOOST_TEST(league.fixture(2).state() == PLAYED);
  BOOST_TEST(league.scorers() == 1u);
  ResultCreate annulled;
  annulled.set_number(3);
  annulled.set_abandoned(ANNULLED);
  league.take(annulled);
  BOOST_TEST(league.fixture(3).state() == VOID);
  BOOST_TEST(league.table().fixtures() == 5u);
  BOOST_TEST(
    league.refusal_of(result_of(3, 1, 1)).starts_with("conflict: The birch v The ash is void"));
  league.take(update_of(3, "2022-10-08"));
  BOOST_TEST(league.table().fixtures() == 6u);
}

BOOST_AUTO_TEST_CASE(a_match_that_nobody_came_to_is_lost_by_both) {
  played_season league;
  league.take(result_of(1, 0, 0, TO_NOBODY));
  BOOST_TEST(league.fixture(1).state() == AWARDED);
  BOOST_TEST(league.rows()
               == (lines{"1 ash 1 0 0 1 0-0 0", "2 birch 1 0 0 1 0-0 0", "3 cedar 0 0 0 0 0-0 0"}),
             per_element());
}

BOOST_AUTO_TEST_CASE(a_correction_keeps_the_scorers_unless_it_says_otherwise) {
  played_season league;
  league.take(with_scorer(result_of(1, 2, 0), "ash", "Ada"));
  league.take(result_of<ResultCorrect>(1, 3, 0));
  BOOST_TEST(league.scorers() == 1u);
  auto none = result_of<ResultCorrect>(1, 3, 0);
  none.set_without_goals(true);
  league.take(none);
  BOOST_TEST(league.scorers() == 0u);
  league.take(with_scorer(result_of<ResultCorrect>(1, 3, 0), "ash", "Ada"));
  league.take(result_of<ResultCorrect>(1, 0, 3, TO_AWAY));
  BOOST_TEST(league.scorers() == 0u);
}

BOOST_AUTO_TEST_CASE(a_result_is_taken_back_as_if_it_had_never_been) {
  played_season league;
  auto before = shown(league.table());
  league.take(with_scorer(result_of(1, 2, 0), "ash", "Ada"));
  ResultWithdraw withdraw;
  withdraw.set_home("ash");
  withdraw.set_away("birch");
  BOOST_TEST(league.answer<Fixture>(withdraw).state() == SCHEDULED);
  BOOST_TEST(shown(league.table()) == before);
  BOOST_TEST(league.scorers() == 0u);
  BOOST_TEST(league.refusal_of(withdraw) == "conflict: The ash v The birch has no result to undo.");
  league.take(result_of(1, 0, 1));
  BOOST_TEST(league.table().results() == 1u);
}

// The update of the table was on its way, or a dead letter.
BOOST_AUTO_TEST_CASE(a_result_that_was_taken_back_does_not_come_back_late) {
  played_season league;
  auto create = result_of(1, 2, 0);
  create.set_league("sunday");
  create.set_season("2022-23");
  auto late = sent<InfoFixtureCompleted>(league.season.take(create)).front();
  ResultWithdraw withdraw;
  withdraw.set_number(1);
  league.take(withdraw);
  for (auto& update : sent<LeagueTableUpdateResults>(league.season.take(late)))
    for (auto& stats : sent<LeagueTableUpdateStats>(league.season.take(update)))
      league.stats.take(stats);
  BOOST_TEST(league.table().results() == 0u);
  BOOST_TEST(league.season.now().results() == 0u);
}

// -- decisions of the league ----------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(points_are_taken_and_given_in_the_running_season_and_the_table_says_why) {
  played_season league;
  league.take(result_of(1, 2, 0));
  BOOST_TEST(league.answer<Changes>(adjustment("ash", -9)).text()
             == "9 points were deducted from The ash.");
  auto last = league.table().rows(2);
  BOOST_TEST(last.points() == -6);
  BOOST_TEST(last.deducted() == 9u);
  BOOST_TEST(last.note() == "9 points deducted on 2022-11-16: accounts");
  league.take(adjustment("ash", 9));
  BOOST_TEST(league.table().rows(0).points() == 3);
  BOOST_TEST(league.season.changes_nothing(three_teams()), "the list is still the same");
  BOOST_TEST(league.refusal_of(adjustment("oak", -1))
             == "not-found: There is no team \"oak\" in this division in 2022-23.");
  BOOST_TEST(league.refusal_of(adjustment("ash", 0))
               .starts_with("invalid-argument: You can deduct or award 1 to"));
}

BOOST_AUTO_TEST_CASE(a_team_that_withdraws_is_struck_and_nobody_waits_for_it) {
  played_season league;
  league.take(result_of(1, 2, 0));
  league.take(result_of(2, 2, 0));
  league.take(result_of(5, 1, 0));
  TeamWithdraw leave;
  leave.set_team("birch");
  leave.set_reason("no players");
  auto changes = league.answer<Changes>(leave);
  BOOST_TEST(changes.changed() == 3u);
  BOOST_TEST(league.fixture(6).state() == VOID);
  BOOST_TEST(league.rows() == (lines{"1 ash 2 1 0 1 2-1 3", "2 cedar 2 1 0 1 1-2 3"}),
             per_element());
  BOOST_TEST(league.table().complete());
  BOOST_TEST(league.table().note()
             == "The birch withdrew and their results do not count: no players.");
  BOOST_TEST(league.completed.size() == 1u);
}

BOOST_AUTO_TEST_CASE(the_results_of_a_team_that_withdraws_may_stand) {
  played_season league;
  league.take(result_of(1, 0, 1));
  TeamWithdraw leave;
  leave.set_team("birch");
  leave.set_results_stand(true);
  league.take(leave);
  BOOST_TEST(league.fixture(3).state() == AWARDED);
  league.take(result_of(2, 0, 0));
  league.take(result_of(5, 0, 0));
  BOOST_TEST(league.rows()
               == (lines{"1 cedar 4 2 2 0 0-0 8", "2 ash 4 1 2 1 0-1 5", "3 birch 4 1 0 3 1-0 3"}),
             per_element());
  BOOST_TEST(league.completed.size() == 1u);
}

// As in English rules: three quarters of the matches. In four matches that is the third.
BOOST_AUTO_TEST_CASE(
  the_results_of_a_team_that_withdraws_stand_after_as_many_matches_as_the_rules_say) {
  auto list = three_teams();
  list.mutable_rules()->set_results_stand_from(75);
  for (uint32_t played : {2U, 3U}) {
    played_season league{list};
    // Matches of birch.
    for (uint32_t number : std::vector<uint32_t>{1, 3, 4}) {
      if (league.table().results() < played)
        league.take(result_of(number, 0, 0));
    }
    TeamWithdraw leave;
    leave.set_team("birch");
    auto text = league.answer<Changes>(leave).text();
    BOOST_TEST(text.find(played == 3 ? "their 1 remaining match is awarded to their opponents."
                                     : "their 2 remaining matches are void.")
                 != std::string::npos,
               text);
    BOOST_TEST(league.table().rows_size() == (played == 3 ? 3 : 2));
  }
  // The league may always say it.
  played_season league{list};
  TeamWithdraw leave;
  leave.set_team("birch");
  leave.set_results_stand(true);
  league.take(leave);
  BOOST_TEST(league.fixture(3).state() == AWARDED);
  list.mutable_rules()->set_results_stand_from(101);
  lone_context<actors::fixture_manager> season;
  BOOST_TEST(season.refusal_of(list)
             == "invalid-argument: The share of matches after which a withdrawn team's results "
                "stand must be 1 to 100 per cent, not 101.");
}

// The list has but the first weekends.
BOOST_AUTO_TEST_CASE(a_team_that_has_played_all_that_is_listed_has_not_played_most_of_the_season) {
  auto part = season_of(4);
  part.mutable_rules()->set_results_stand_from(75);
  give(part, "ash", "birch", "2022-08-11");
  give(part, "cedar", "elm", "2022-08-11");
  played_season league{part};
  league.take(result_of(1, 0, 0));
  TeamWithdraw leave;
  leave.set_team("birch");
  league.take(leave);
  BOOST_TEST(league.table().rows_size() == 3);
}

// -- the end --------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_list_that_holds_a_part_of_the_season_ends_nothing_and_grows) {
  auto part = season_of(3);
  give(part, "ash", "birch", "2022-08-11");
  played_season league{part};
  league.take(result_of(1, 1, 0));
  BOOST_TEST(league.completed.empty());
  BOOST_TEST(!league.table().complete());
  BOOST_TEST(league.table().fixtures() == 6u);
  auto next = three_teams();
  BOOST_TEST(league.answer<Changes>(next).text() == "5 matches were added.");
  for (uint32_t number = 2; number <= 6; ++number) {
    BOOST_TEST(league.completed.empty());
    league.take(result_of(number, 1, 0));
  }
  BOOST_TEST(league.completed.size() == 1u);
  BOOST_TEST(league.completed[0].relegated().empty());
}

BOOST_AUTO_TEST_CASE(matches_without_numbers_are_numbered_in_their_order) {
  auto list = three_teams();
  for (auto& x : *list.mutable_fixtures())
    x.clear_number();
  played_season league{list};
  BOOST_TEST(league.fixture(6).home() == "cedar");
  BOOST_TEST(league.season.changes_nothing(list));
  list.mutable_fixtures(2)->set_number(3);
  BOOST_TEST(league.refusal_of(list)
             == "invalid-argument: Matches must be numbered in order from 1, but match 1 in the "
                "list has the number 0.");
}

BOOST_AUTO_TEST_CASE(a_list_that_calls_somebody_otherwise_is_told_who_keeps_the_name) {
  played_season league;
  auto list = three_teams();
  list.set_league_name("Monday League");
  list.mutable_teams(0)->set_name("Ash Town");
  BOOST_TEST(league.answer<Changes>(list).text()
             == "Nothing was changed. The existing names were kept: Sunday League, The ash. Rename "
                "a division or a team separately.");
}

BOOST_AUTO_TEST_CASE(a_team_joins_that_the_first_list_had_not) {
  auto part = season_of(2);
  give(part, "ash", "birch", "2022-08-11");
  played_season league{part};
  league.take(three_teams());
  BOOST_TEST(league.table().rows_size() == 3);
  BOOST_TEST(league.team("cedar").fixtures_size() == 4);
  BOOST_TEST(league.team("ash").fixtures_size() == 4);
  league.take(result_of(2, 0, 1));
  BOOST_TEST(league.rows().front().starts_with("1 cedar"));
}

BOOST_AUTO_TEST_CASE(teams_meet_one_to_four_times) {
  for (uint32_t meetings = 1; meetings <= 4; ++meetings) {
    auto message = season_of(4);
    message.set_start("2022-08-06");
    message.set_end("2023-05-28");
    message.mutable_rules()->set_meetings(meetings);
    played_season league{message};
    BOOST_TEST(league.list().fixtures_size() == static_cast<int>(6 * meetings));
    for (auto list = league.list(); auto& x : list.fixtures()) {
      BOOST_TEST(league.completed.empty());
      league.take(result_of(x.number(), 1, 0));
    }
    BOOST_TEST(league.completed.size() == 1u);
  }
  auto five = season_of(4);
  five.mutable_rules()->set_meetings(5);
  lone_context<actors::fixture_manager> season;
  BOOST_TEST(season.refusal_of(five)
             == "invalid-argument: Teams can play each other 1 to 4 times, not 5.");
}

BOOST_AUTO_TEST_CASE(a_season_ends_as_it_stands_on_points_per_game_or_without_a_result) {
  for (auto how : {AS_IT_STANDS, ON_POINTS_PER_GAME, WITHOUT_RESULT}) {
    played_season league;
    // ash has 4 points of 3 matches, cedar 3 of 1.
    league.take(result_of(1, 1, 0));
    league.take(result_of(3, 0, 0));
    league.take(result_of(5, 1, 0));
    SeasonClose close;
    close.set_how(how);
    close.set_reason("pandemic");
    BOOST_TEST(league.answer<Changes>(close).changed() == 3u);
    auto table = league.table();
    BOOST_TEST(table.complete());
    BOOST_TEST(table.note().ends_with(": pandemic."));
    BOOST_TEST(table.rows(0).team() == (how == ON_POINTS_PER_GAME ? "cedar" : "ash"));
    BOOST_TEST(league.completed.size() == (how == WITHOUT_RESULT ? 0u : 1u));
    BOOST_TEST(league.fixture(2).state() == VOID);
    BOOST_TEST(league.refusal_of(close).starts_with("conflict: The 2022-23 season is complete"));
  }
}

BOOST_AUTO_TEST_CASE(who_names_no_year_has_three_points_and_who_names_no_rules_the_standard_ones) {
  played_season league;
  league.take(result_of(1, 1, 0));
  BOOST_TEST(league.table().rows(0).points() == 3);
  BOOST_TEST(league.list().rules().rule_set() == "standard");
  auto message = three_teams();
  message.mutable_rules()->set_rule_set("england");
  played_season english{message};
  english.take(result_of(1, 1, 0));
  BOOST_TEST(english.table().rows(0).points() == 3);
}

// What was stored before seasons knew how often teams meet: the list was all that was played.
BOOST_AUTO_TEST_CASE(a_list_of_former_times_ends_with_its_last_match) {
  actors::FixtureManagerEvent fact;
  auto& generated = *fact.mutable_generated();
  auto part = season_of(3);
  give(part, "ash", "birch", "2022-08-11");
  give(part, "ash", "cedar", "2022-08-11");
  generated.set_league("sunday");
  generated.set_season("2022-23");
  *generated.mutable_teams() = part.teams();
  *generated.mutable_fixtures() = part.fixtures();
  generated.mutable_rules()->set_rule_set("england");
  actors::FixtureManagerState old;
  actors::fixture_manager::apply(old, fact);
  BOOST_TEST(old.needed() == 2u);
}

// -- against a plain model ------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_season_of_random_decisions_is_what_a_plain_model_says) {
  struct match {
    std::string home;
    std::string away;
    std::optional<std::pair<uint32_t, uint32_t>> score;
  };
  for (uint32_t seed = 1; seed <= 60; ++seed) {
    std::mt19937 dice{seed};
    auto draw = [&dice](uint32_t sides) { return static_cast<uint32_t>(dice() % sides); };
    played_season league;
    std::map<uint32_t, match> matches;
    for (auto list = league.list(); auto& x : list.fixtures())
      matches[x.number()] = {x.home(), x.away(), {}};
    std::map<std::string, int> points;
    for (int step = 0; step < 40 && league.completed.empty(); ++step) {
      auto number = draw(6) + 1;
      auto& x = matches[number];
      auto goals = std::pair{draw(4), draw(4)};
      switch (draw(6)) {
        case 0:
          if (league.fixture(number).state() != VOID)
            league.take(update_of(number, "2023-01-1" + std::to_string(draw(10))));
          break;
        case 1: {
          auto taken = static_cast<int32_t>(draw(7)) - 3;
          if (taken != 0)
            league.take(adjustment(x.home, taken));
          points[x.home] += taken;
          break;
        }
        case 2:
          if (x.score) {
            ResultWithdraw withdraw;
            withdraw.set_number(number);
            league.take(withdraw);
            x.score.reset();
          }
          break;
        case 3:
          if (x.score) {
            league.take(result_of<ResultCorrect>(number, goals.first, goals.second));
            x.score = goals;
          }
          break;
        default:
          if (!x.score) {
            league.take(result_of(number, goals.first, goals.second));
            x.score = goals;
          }
      }
      std::map<std::string, int> expected = points;
      uint32_t played = 0;
      for (auto& [at, y] : matches)
        if (y.score) {
          ++played;
          auto [home, away] = *y.score;
          expected[y.home] += home > away ? 3 : home == away ? 1 : 0;
          expected[y.away] += away > home ? 3 : home == away ? 1 : 0;
        }
      auto table = league.table();
      BOOST_TEST(table.results() == played, "seed " << seed);
      BOOST_TEST(league.season.now().results() == played, "seed " << seed);
      BOOST_TEST(league.completed.size() == (played == 6 ? 1u : 0u), "seed " << seed);
      for (auto& row : table.rows())
        BOOST_TEST(row.points() == expected[row.team()], "seed " << seed << ", " << row.team());
    }
  }
}
