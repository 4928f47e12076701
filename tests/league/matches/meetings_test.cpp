// season.update with another number of meetings.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/fixture_manager/undo.hpp"
#include "tests/league/matches/two_divisions.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <string>

using namespace touchline;
using namespace touchline::testing;

namespace {

Changes meet(two_divisions& league, uint32_t times, bool preview = false) {
  SeasonUpdate update;
  update.mutable_rules()->set_meetings(times);
  update.add_mask("meetings");
  update.set_preview(preview);
  return league.to_division(update).body<Changes>();
}

/// The largest difference between a team's home and away matches.
int imbalance(const actors::FixtureManagerState& season) {
  std::map<std::string, int> lead;
  for (const auto& x : season.fixtures())
    if (!is_void(x)) {
      ++lead[x.home()];
      --lead[x.away()];
    }
  int most = 0;
  for (const auto& [team, difference] : lead)
    most = std::max(most, std::abs(difference));
  return most;
}

} // namespace

BOOST_AUTO_TEST_CASE(fewer_meetings_void_the_later_ones_after_a_preview) {
  two_divisions league{10};
  league.play(1, 2, 0);
  // A first meeting that was moved to the end is still the first.
  league.ask<FixtureUpdate>("number: 2 date: '2027-06-06'").body<Fixture>();
  const auto before = league.everything();
  const auto preview = meet(league, 1, true);
  BOOST_TEST(league.everything() == before);
  BOOST_TEST(preview.matches_size() == 45);
  BOOST_TEST(shown(meet(league, 1)) == shown(preview));
  const auto& season = league.divisions["town.1"];
  for (const auto& x : season.fixtures())
    BOOST_TEST((x.cause() == FEWER_MEETINGS) == (x.number() > 45));
  BOOST_TEST(season.needed() == 45U);
  BOOST_TEST(imbalance(season) == 1);
  BOOST_TEST(league.ask<DecisionUndo>("").code == OK);
  BOOST_TEST(league.everything() == before);
}

BOOST_AUTO_TEST_CASE(a_surplus_result_stops_counting_and_returns_with_more_meetings) {
  two_divisions league;
  const auto& season = league.divisions["town.1"];
  // Both meetings of one pair, and only the second meeting of another.
  for (const uint32_t number : {1U, league.return_match_of(1), league.return_match_of(2)})
    league.play(number, number, 0);
  league.ask<ResultCreate>("abandoned: TO_BE_REPLAYED score {home: 1} number: "
                           + std::to_string(league.return_match_of(3)));
  const auto before = league.everything();
  const auto answer = meet(league, 1);
  BOOST_TEST(answer.text().find(" 1 result no longer counts.") != std::string::npos);
  BOOST_TEST(season.results() == 2U);
  BOOST_TEST(season.needed() == 6U);
  BOOST_TEST(std::ranges::count(league.notices, true, &InfoFixtureChanged::result_withdrawn) == 1);
  BOOST_TEST(meet(league, 2).matches_size() == 6);
  BOOST_TEST(league.everything() == before);
}

BOOST_AUTO_TEST_CASE(every_number_of_meetings_stays_balanced) {
  for (const int teams : {5, 6}) {
    two_divisions league{teams, 4};
    const auto& season = league.divisions["town.1"];
    for (const uint32_t times : {3U, 1U, 2U, 4U, 2U}) {
      meet(league, times);
      BOOST_TEST(season.needed() == times * static_cast<uint32_t>(teams * (teams - 1) / 2));
      BOOST_TEST(imbalance(season) == (teams % 2 == 0 ? static_cast<int>(times % 2) : 0));
    }
  }
}

BOOST_AUTO_TEST_CASE(a_team_that_is_at_home_in_every_first_meeting_keeps_some_away_matches) {
  two_divisions league{6};
  FixturesChange lopsided;
  for (const auto& x : league.divisions["town.1"].fixtures())
    if (x.number() <= 15 && x.home() > x.away()) {
      auto& change = *lopsided.add_matches();
      change.set_number(x.number());
      change.set_reverse(true);
      change.set_with_return_match(true);
    }
  league.to_division(lopsided).body();
  meet(league, 1);
  BOOST_TEST(imbalance(league.divisions["town.1"]) == 1);
}

BOOST_AUTO_TEST_CASE(the_preview_says_when_nothing_would_be_left_to_play) {
  two_divisions league{2};
  league.play(1, 1, 0);
  BOOST_TEST(meet(league, 1, true).text().ends_with("so the season is complete."));
  BOOST_TEST(!league.divisions["town.1"].completed());
  meet(league, 1);
  BOOST_TEST(league.divisions["town.1"].completed());
}

BOOST_AUTO_TEST_CASE(more_meetings_bring_back_the_matches_of_a_withdrawn_team_as_walkovers) {
  two_divisions league;
  meet(league, 1);
  league.ask<TeamWithdraw>("team: 'd' results_stand: true").body<Changes>();
  const auto back = meet(league, 2);
  BOOST_TEST(back.matches_size() == 6);
  BOOST_TEST(std::ranges::count(back.matches(), AWARDED, &Fixture::state) == 3);
}

BOOST_AUTO_TEST_CASE(an_undo_is_refused_when_two_teams_would_meet_too_often) {
  const std::string advice = "Undo that rule change first";
  two_divisions league;
  const auto earlier = league.match(league.return_match_of(1));
  const auto number = "number: " + std::to_string(earlier.number());
  league.ask<FixturesChange>("matches { make_void: true " + number + " }").body();
  meet(league, 1);
  BOOST_TEST(league.ask<DecisionUndo>(number).is(CONFLICT, advice));
  SeasonRestore restore;
  auto& restored = *restore.add_matches()->mutable_fixture() = earlier;
  restored.set_revision(league.match(earlier.number()).revision());
  BOOST_TEST(league.to_division(restore).is(CONFLICT, advice));
  meet(league, 2);
  BOOST_TEST(league.to_division(restore).code == OK);
}

BOOST_AUTO_TEST_CASE(a_team_whose_withdrawal_is_undone_meets_as_often_as_the_rules_say_by_then) {
  for (const auto& [first, then] : {std::pair{2U, 1U}, {1U, 2U}}) {
    two_divisions league;
    const auto& season = league.divisions["town.1"];
    meet(league, first);
    const auto before = season.fixtures();
    league.ask<TeamWithdraw>("team: 'd' results_stand: false").body<Changes>();
    meet(league, then);
    const auto undo = [&] {
      SeasonRestore restore;
      restore.set_withdrawn_team("d");
      restore.set_revision(actors::rules_revision(season));
      for (const auto& x : season.fixtures())
        if (x.cause() == TEAM_WITHDREW)
          (*restore.add_matches()->mutable_fixture() = before[static_cast<int>(x.number()) - 1])
            .set_revision(x.revision());
      return league.to_division(restore);
    };
    BOOST_TEST(undo().code == OK);
    BOOST_TEST(season.needed() == 6 * then);
  }
}

BOOST_AUTO_TEST_CASE(an_extra_match_can_be_voided_and_restored_after_a_reduction) {
  two_divisions league;
  meet(league, 1);
  league.ask<FixtureAdd>("home: 'a' away: 'b'").body<Fixture>();
  league.ask<FixturesChange>("matches { number: 13 make_void: true }").body();
  BOOST_TEST(league.ask<DecisionUndo>("number: 13").code == OK);
}

BOOST_AUTO_TEST_CASE(more_meetings_say_how_many_matches_are_missing) {
  two_divisions league;
  meet(league, 1);
  BOOST_TEST(meet(league, 2, true).text().find("missing") == std::string::npos);
  BOOST_TEST(meet(league, 3).text().find(" 6 matches are missing from the fixture list.")
             != std::string::npos);
  league.ask<FixtureAdd>("home: 'a' away: 'b'").body<Fixture>();
  BOOST_TEST(league.ask<DecisionUndo>("").code == OK);
  BOOST_TEST(league.divisions["town.1"].needed() == 6U);
}
