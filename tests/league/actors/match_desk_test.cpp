// What clubs say about their matches, and what becomes of it.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/actors/season_office.hpp"

using namespace touchline;
using namespace touchline::actors;
using namespace touchline::testing;

namespace {

ReportState state_in(const told& x) {
  ReportedMatch match;
  BOOST_TEST(x.text == "");
  BOOST_TEST(match.ParseFromString(x.reply));
  return match.state();
}

using names = std::vector<std::string>;

} // namespace

BOOST_AUTO_TEST_CASE(what_both_clubs_report_is_the_result_with_the_scorers_that_each_knows) {
  season_office season;
  BOOST_TEST(state_in(season.report("ash", 1, 2, 1, {"Anna", "Berta"})) == ONE_REPORT);
  BOOST_TEST(season.result(1) == "");
  BOOST_TEST(state_in(season.report("elm", 1, 2, 1, {"Carla"})) == SETTLED);
  BOOST_TEST(season.result(1) == "2-1");
  BOOST_TEST(season.scorers == (names{"Anna", "Berta", "Carla"}), boost::test_tools::per_element());
  BOOST_TEST(season.state() == "");
}

BOOST_AUTO_TEST_CASE(different_reports_are_for_the_league_which_ends_the_matter) {
  season_office season;
  season.report("ash", 1, 2, 1);
  BOOST_TEST(state_in(season.report("elm", 1, 1, 1)) == REPORTS_DIFFER);
  auto open = season.open();
  BOOST_TEST_REQUIRE(open.reports_size() == 1);
  BOOST_TEST(open.reports(0).home().score().home() == 2u);
  BOOST_TEST(open.reports(0).away().score().home() == 1u);
  season.wait_hours(100);
  BOOST_TEST(season.result(1) == "");
  BOOST_TEST(season.record(1, 2, 1).code == OK);
  BOOST_TEST(season.state() == "");
}

BOOST_AUTO_TEST_CASE(a_club_corrects_its_report_and_then_both_say_the_same) {
  season_office season;
  season.report("ash", 1, 2, 1);
  season.report("elm", 1, 1, 2);
  BOOST_TEST(state_in(season.report("elm", 1, 2, 1)) == SETTLED);
  BOOST_TEST(season.result(1) == "2-1");
}

BOOST_AUTO_TEST_CASE(one_report_is_enough_after_the_time_that_the_league_sets) {
  season_office season;
  season.report("ash", 1, 2, 1);
  season.wait_hours(40);
  // The same again wins no time.
  season.report("ash", 1, 2, 1);
  season.wait_hours(7);
  BOOST_TEST(season.result(1) == "");
  season.wait_hours(1);
  BOOST_TEST(season.result(1) == "2-1");
  DeskUpdate never;
  season_office::about(never);
  never.mutable_rules()->set_one_report_hours(0);
  BOOST_TEST(season.to_desk(never).code == OK);
  season.report("oak", 2, 3, 0);
  season.wait_hours(10'000);
  BOOST_TEST(season.result(2) == "");
  never.mutable_rules()->set_one_report_hours(24);
  season.to_desk(never);
  season.wait_hours(0);
  BOOST_TEST(season.result(2) == "3-0");
  never.mutable_rules()->set_one_report_hours(9'999);
  BOOST_TEST(has(season.to_desk(never).text, "at most 8784 hours"));
}

BOOST_AUTO_TEST_CASE(who_says_something_else_than_is_recorded_disputes_it) {
  season_office season;
  season.record(1, 2, 1);
  BOOST_TEST(state_in(season.report("ash", 1, 2, 1)) == SETTLED);
  BOOST_TEST(season.state() == "");
  BOOST_TEST(state_in(season.report("elm", 1, 2, 2)) == RESULT_DISPUTED);
  BOOST_TEST(season.state() == "RESULT_DISPUTED");
  season.wait_hours(100);
  BOOST_TEST(season.result(1) == "2-1");
  // The league leaves it as it is.
  ReportDrop drop;
  season_office::about(drop);
  drop.set_number(1);
  BOOST_TEST(state_in(season.to_desk(drop)) == SETTLED);
  BOOST_TEST(season.state() == "");
  // Or it corrects it.
  season.report("elm", 1, 2, 2);
  ResultCorrect correct;
  season_office::about(correct);
  correct.set_number(1);
  correct.mutable_score()->set_home(2);
  correct.mutable_score()->set_away(2);
  season.to_league(correct);
  BOOST_TEST(season.state() == "");
}

BOOST_AUTO_TEST_CASE(a_league_that_is_faster_than_the_clubs_is_right) {
  season_office season;
  season.report("ash", 1, 2, 1);
  season.holds = true;
  season.report("elm", 1, 2, 1);
  season.record(1, 0, 0);
  season.deliver();
  BOOST_TEST(season.result(1) == "0-0");
  BOOST_TEST(season.state() == "");
}

BOOST_AUTO_TEST_CASE(a_report_against_a_result_that_is_on_its_way_is_not_lost) {
  season_office season;
  season.report("ash", 1, 2, 1);
  season.holds = true;
  season.report("elm", 1, 2, 1);
  season.report("elm", 1, 2, 3);
  season.deliver();
  BOOST_TEST(season.result(1) == "2-1");
  BOOST_TEST(season.state() == "RESULT_DISPUTED");
}

BOOST_AUTO_TEST_CASE(what_was_said_of_a_match_that_was_moved_since_is_forgotten) {
  season_office season;
  season.report("ash", 1, 2, 1);
  FixtureUpdate move;
  season_office::about(move);
  move.set_number(1);
  move.set_ground("Town Park");
  season.to_league(move);
  BOOST_TEST(season.state() == "ONE_REPORT");
  move.set_date("2022-08-27");
  season.to_league(move);
  BOOST_TEST(season.state() == "");
  auto early = season.report("elm", 1, 2, 1);
  BOOST_TEST(early.code == CONFLICT);
  BOOST_TEST(has(early.text, "ash v elm is not until 2022-08-27"));
  move.clear_date();
  move.set_postponed(true);
  season.to_league(move);
  BOOST_TEST(has(season.report("elm", 1, 2, 1).text, "is postponed"));
}

BOOST_AUTO_TEST_CASE(a_result_that_was_taken_back_does_not_come_back_by_itself) {
  season_office season;
  season.record(1, 2, 1);
  season.report("elm", 1, 2, 2);
  ResultWithdraw back;
  season_office::about(back);
  back.set_number(1);
  season.to_league(back);
  season.wait_hours(1'000);
  BOOST_TEST(season.result(1) == "");
  BOOST_TEST(season.state() == "");
}

BOOST_AUTO_TEST_CASE(nobody_reports_matches_of_a_club_that_has_left) {
  season_office season;
  season.report("ash", 1, 2, 1);
  TeamWithdraw leave;
  season_office::about(leave);
  leave.set_team("elm");
  season.to_league(leave);
  BOOST_TEST(season.state() == "");
  BOOST_TEST(has(season.report("ash", 1, 2, 1).text, "is void"));
  BOOST_TEST(season.report("ash", 2, 2, 1).code == OK);
}

BOOST_AUTO_TEST_CASE(a_report_names_its_match_a_club_that_plays_in_it_and_a_score) {
  season_office season;
  BOOST_TEST(has(season.report("ash", 0, 2, 1).text, "Give the number of the match"));
  BOOST_TEST(season.report("ash", 9, 2, 1).code == NOT_FOUND);
  BOOST_TEST(season.report("oak", 1, 2, 1).code == FORBIDDEN);
  BOOST_TEST(has(season.report("ash", 1, 37, 1).text, "0 to 36"));
  BOOST_TEST(has(season.report("ash", 1, 0, 1, {"Anna"}).text, "more scorers than goals"));
  BOOST_TEST(has(season.report("elm", 3, 1, 1).text, "is not until 2022-08-20"));
  BOOST_TEST(season.state() == "");
}

BOOST_AUTO_TEST_CASE(
  commands_wait_until_the_desk_knows_its_season_and_are_answered_in_their_order) {
  season_office season;
  season.holds = true;
  season.report("ash", 1, 2, 1);
  season.report("elm", 1, 2, 1);
  BOOST_TEST(season.desk.waiting_size() == 2);
  season.deliver();
  BOOST_TEST(season.result(1) == "2-1");
  BOOST_TEST(season.desk.waiting_size() == 0);
}

BOOST_AUTO_TEST_CASE(a_season_that_is_not_there_has_no_desk) {
  season_office season;
  season.league.Clear();
  auto refused = season.report("ash", 1, 2, 1);
  BOOST_TEST(refused.code == NOT_FOUND);
  BOOST_TEST(refused.text == "The division sunday has no season 2022-23.");
  BOOST_TEST(!season.desk.asked());
}

BOOST_AUTO_TEST_CASE(the_other_club_has_a_word_on_a_request_until_the_league_answers) {
  season_office season;
  FixtureRequestCreate ask;
  season_office::about(ask);
  ask.set_team("oak");
  ask.set_number(3);
  ask.set_date("2022-08-21");
  BOOST_TEST(season.to_league(ask).code == OK);
  FixtureConsent word;
  season_office::about(word);
  word.set_request(1);
  word.set_team("oak");
  BOOST_TEST(has(season.to_desk(word).text, "Only the opponents, elm, can reply"));
  word.set_team("elm");
  word.set_reason("a wedding");
  BOOST_TEST(season.to_desk(word).code == OK);
  word.set_agrees(true);
  BOOST_TEST(season.to_desk(word).code == OK);
  auto open = season.open("oak");
  BOOST_TEST_REQUIRE(open.consents_size() == 1);
  BOOST_TEST(open.consents(0).agrees());
  BOOST_TEST(season.open("ash").consents_size() == 0);
  FixtureRequestAnswer answer;
  season_office::about(answer);
  answer.set_request(1);
  answer.set_granted(true);
  BOOST_TEST(season.to_league(answer).code == OK);
  BOOST_TEST(season.open().consents_size() == 0);
  BOOST_TEST(has(season.to_desk(word).text, "has already answered request 1"));
}

BOOST_AUTO_TEST_CASE(a_club_says_when_its_ground_is_closed) {
  season_office season;
  GroundClose close;
  season_office::about(close);
  close.set_team("ash");
  auto& days = *close.add_days();
  days.set_from("2022-12-24");
  days.set_to("2022-12-23");
  BOOST_TEST(has(season.to_desk(close).text, "is before the start date"));
  days.set_to("Christmas");
  BOOST_TEST(has(season.to_desk(close).text, "\"Christmas\" is not a valid date"));
  days.set_to("2022-12-26");
  BOOST_TEST(season.to_desk(close).code == OK);
  BOOST_TEST(season.open("elm").closed_size() == 0);
  BOOST_TEST_REQUIRE(season.open().closed_size() == 1);
  BOOST_TEST(season.open("ash").closed(0).days(0).to() == "2022-12-26");
  close.clear_days();
  season.to_desk(close);
  BOOST_TEST(season.open().closed_size() == 0);
  close.set_team("yew");
  BOOST_TEST(season.to_desk(close).code == NOT_FOUND);
}

BOOST_AUTO_TEST_CASE(a_club_sees_what_is_said_of_its_own_matches) {
  season_office season;
  season.report("ash", 1, 2, 1);
  BOOST_TEST(season.open("elm").reports_size() == 1);
  BOOST_TEST(season.open("oak").reports_size() == 0);
  BOOST_TEST(season.open().rules().one_report_hours() == 48u);
}

BOOST_AUTO_TEST_CASE(the_next_season_gets_the_rules_of_this_one_unless_it_has_its_own) {
  season_office season;
  DeskUpdate rules;
  season_office::about(rules);
  rules.mutable_rules()->set_one_report_hours(12);
  season.to_desk(rules);
  InfoSeasonSucceeded next;
  season_office::about(next);
  next.set_next_season("2023-24");
  season.to_league(next);
  BOOST_TEST_REQUIRE(season.inherited.size() == 1u);
  BOOST_TEST(season.inherited[0].season() == "2023-24");
  header head;
  head.from = "match-desk/sunday/2022-23";
  MatchDeskState later;
  auto taken = match_desk::decide(later, season.inherited[0], head);
  BOOST_TEST_REQUIRE(taken.has_value());
  for (auto& fact : taken->events)
    match_desk::apply(later, fact);
  BOOST_TEST(later.rules().one_report_hours() == 12u);
  auto again = season.inherited[0];
  again.mutable_rules()->set_one_report_hours(6);
  BOOST_TEST(match_desk::decide(later, again, head)->events.empty());
}
