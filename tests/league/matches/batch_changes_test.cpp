// fixtures.change, and grounds, replays and deciders of single matches.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/league/matches/two_divisions.hpp"
#include "tests/support/actors/season_office.hpp"

#include <algorithm>
#include <string>

using namespace touchline;
using namespace touchline::testing;

BOOST_AUTO_TEST_CASE(several_matches_change_as_one_decision_and_keep_their_rounds) {
  two_divisions league;
  const auto before = league.everything();
  const auto second = league.match(2);
  const auto done = league.ask<FixturesChange>(R"(
    matches {number: 3 make_void: true}
    matches {number: 1 date: "2027-06-06" time: "10:30" ground: "Rec" ground_id: "rec" pitch: "2"}
    matches {number: 2 postpone: true}
    reason: "Snow")");
  BOOST_TEST(done.body().matches_size() == 3);
  BOOST_TEST(league.match(1).date() == "2027-06-06");
  BOOST_TEST(league.match(1).round() == "Round 1");
  BOOST_TEST(venue_text(league.match(1)) == "Rec, 2");
  BOOST_TEST(league.match(2).state() == POSTPONED);
  BOOST_TEST(league.match(2).postponed_from() == second.date());
  BOOST_TEST(league.match(3).state() == VOID);
  BOOST_TEST(league.match(3).reason() == "Snow");
  BOOST_TEST(league.divisions["town.1"].needed() == 11U);
  BOOST_TEST(league.notices.size() == 3U);
  BOOST_TEST(league.ask<DecisionUndo>("").code == OK);
  BOOST_TEST(league.everything() == before);
}

BOOST_AUTO_TEST_CASE(one_match_that_cannot_change_refuses_the_batch) {
  two_divisions league;
  league.play(2, 1, 0);
  const auto before = league.everything();
  const auto with = [&league](const std::string& other) {
    return league.ask<FixturesChange>("matches {number: 1 postpone: true} matches {" + other + "}");
  };
  BOOST_TEST(with("number: 2 postpone: true").is(CONFLICT, " Town already has the result 1-0"));
  BOOST_TEST(with("number: 3 revision: 7 postpone: true").is(CONFLICT, "by someone else"));
  BOOST_TEST(with("number: 1 reverse: true").is(INVALID_ARGUMENT, "listed twice"));
  BOOST_TEST(with("number: 99 postpone: true").code == NOT_FOUND);
  BOOST_TEST(with("postpone: true").code == INVALID_ARGUMENT);
  for (const auto* wrong :
       {"date: '2027-02-30'", "time: '25:00'", "date: '2027-02-03' postpone: true",
        "postpone: true make_void: true", "time: '10:00' make_void: true",
        "with_return_match: true", "ground_id: 'rec'", "ground: 'Rec' ground_id: 'No Key'"})
    BOOST_TEST(with(std::string{"number: 3 "} + wrong).code == INVALID_ARGUMENT, wrong);
  FixturesChange many;
  for (uint32_t number = 1; number <= 513; ++number)
    many.add_matches()->set_number(number);
  BOOST_TEST(league.to_division(many).is(INVALID_ARGUMENT, "At most 512"));
  BOOST_TEST(league.everything() == before);
  BOOST_TEST(league.notices.empty());
}

BOOST_AUTO_TEST_CASE(a_match_is_reversed_alone_or_with_its_return_match) {
  two_divisions league;
  const auto first = league.match(1);
  const auto other = league.return_match_of(1);
  league.ask<FixtureUpdate>("number: 1 ground: 'Rec' ground_id: 'rec' pitch: '2'").body<Fixture>();
  const auto before = league.everything();
  league.ask<FixturesChange>("matches {number: 1 reverse: true with_return_match: true}").body();
  BOOST_TEST(league.match(1).home() == first.away());
  BOOST_TEST(league.match(1).date() == first.date());
  BOOST_TEST(venue_text(league.match(1)) == "");
  BOOST_TEST(league.match(other).home() == first.home());
  BOOST_TEST(league.ask<DecisionUndo>("").code == OK);
  BOOST_TEST(league.everything() == before);
  // No team is told that it has lost the match.
  BOOST_TEST(std::ranges::none_of(league.notices, [](auto& x) { return is_void(x.fixture()); }));
  // The decision before it can still be undone.
  BOOST_TEST(league.ask<DecisionUndo>("number: 1").code == OK);
  BOOST_TEST(league.match(1).ground() == "");

  // Naming both does not reverse them twice.
  const auto both = league.ask<FixturesChange>(
    "matches {number: 1 reverse: true with_return_match: true} matches {number: "
    + std::to_string(other) + " reverse: true with_return_match: true}");
  BOOST_TEST(both.body().matches_size() == 2);
  league.play(other, 0, 0);
  BOOST_TEST(league.ask<FixturesChange>("matches {number: 1 reverse: true with_return_match: true}")
               .is(CONFLICT, "has already been played"));
  BOOST_TEST(league.ask<FixturesChange>("matches {number: 1 reverse: true}").body().matches_size()
             == 1);
}

BOOST_AUTO_TEST_CASE(a_list_that_is_posted_again_leaves_a_reversal_alone) {
  for (const std::string scope : {"", "with_return_match: true"}) {
    two_divisions league;
    league.ask<FixturesChange>("matches {number: 1 reverse: true " + scope + "}").body();
    const auto reversed = league.everything();
    auto list = league.lists["town.1"];
    BOOST_TEST(league.to_division(list).body<Changes>().changed() == 0U);
    if (!scope.empty()) {
      *list.mutable_fixtures() = league.ask<FixtureListGet>("").body<FixtureList>().fixtures();
      BOOST_TEST(league.to_division(list).body<Changes>().changed() == 0U);
    }
    BOOST_TEST(league.everything() == reversed);
  }
}

BOOST_AUTO_TEST_CASE(the_match_desk_follows_a_reversal) {
  season_office season;
  BOOST_TEST(season.report("ash", 1, 2, 1).code == OK);
  season.desk.mutable_matches(0)->add_home_players()->set_name("Ada");
  auto reversal = parsed<FixturesChange>("matches {number: 1 reverse: true}");
  season_office::about(reversal);
  BOOST_TEST(season.to_league(reversal).code == OK);
  const auto& match = season.desk.matches(0);
  BOOST_TEST(match.fixture().home() == "elm");
  BOOST_TEST(match.home_players().empty());
  BOOST_TEST(match.away_players_size() == 1);
  // Ash's 2-1 would now read as a win for Elm, so Elm's report must not settle it.
  BOOST_TEST(season.report("elm", 1, 2, 1).code == OK);
  BOOST_TEST(season.result(1) == "");
}

BOOST_AUTO_TEST_CASE(another_ground_does_not_keep_the_pitch_of_the_former_one) {
  two_divisions league;
  league.ask<FixtureUpdate>("number: 1 ground: 'Rec' ground_id: 'rec' pitch: '2'").body<Fixture>();
  league.ask<FixtureUpdate>("number: 1 ground: 'Rec' time: '11:00'").body<Fixture>();
  BOOST_TEST(league.match(1).ground_id() == "rec");
  BOOST_TEST(league.match(1).pitch() == "2");
  league.ask<FixtureUpdate>("number: 1 ground: 'School'").body<Fixture>();
  BOOST_TEST(league.match(1).ground_id() == "");
  BOOST_TEST(venue_text(league.match(1)) == "School");
  league.ask<FixturesChange>("matches {number: 1 ground: ''}").body();
  BOOST_TEST(venue_text(league.match(1)) == "");
}

BOOST_AUTO_TEST_CASE(a_replay_is_scheduled_and_remembers_when_it_was_abandoned) {
  two_divisions league;
  const auto date = league.match(1).date();
  for (const std::string number : {"1", "2"})
    league.ask<ResultCreate>("abandoned: TO_BE_REPLAYED score {home: 1} number: " + number);
  league.ask<FixtureUpdate>("number: 1 date: '2027-03-17'").body<Fixture>();
  league.ask<FixturesChange>("matches {number: 2 postpone: true}").body();
  league.ask<FixturesChange>("matches {number: 2 date: '2027-03-17'}").body();
  for (const uint32_t number : {1U, 2U}) {
    BOOST_TEST(is_scheduled(league.match(number)));
    BOOST_TEST(league.match(number).abandoned_on() == date);
    BOOST_TEST(league.match(number).former_score().home() == 1U);
  }
}

BOOST_AUTO_TEST_CASE(a_decider_does_not_reopen_a_season_and_is_not_waited_for) {
  two_divisions league{2};
  const auto& season = league.divisions["town.1"];
  const std::string decider = "home: 'a' away: 'b' date: '2027-06-06' decider: true";
  league.play(1, 1, 0);
  BOOST_TEST(league.ask<FixtureAdd>(decider).body<Fixture>().round() == "Decider");
  BOOST_TEST(league.ask<FixtureAdd>(decider).is(CONFLICT, "is already in the fixture list"));
  league.play(3, 2, 0);
  BOOST_TEST(!season.completed());
  league.play(2, 1, 0);
  BOOST_TEST(season.completed());
  BOOST_TEST(league.ask<FixtureAdd>(decider).code == OK);
  BOOST_TEST(season.completed());
  BOOST_TEST(season.needed() == 2U);
  BOOST_TEST(season.results() == 2U);
}
