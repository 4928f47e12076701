// Typed causes, and seasons that version 0.2 wrote or must still read.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/compatibility/old_records.hpp"
#include "tests/league/matches/two_divisions.hpp"

#include <algorithm>
#include <string>

using namespace touchline;
using namespace touchline::testing;

namespace {

constexpr uint32_t of_0_2 = 2;

/// A move, a halving, a withdrawal and an early end.
void decide_everything(two_divisions& league) {
  league.ask<FixtureUpdate>("number: 12 date: '2027-06-06' ground: 'A|B'").body<Fixture>();
  league.ask<TableAdjust>("team: 'a' points: -1 cause: SPLIT_HALVING reason: 'Halved'")
    .body<Changes>();
  league.ask<TeamWithdraw>("team: 'd' results_stand: false").body<Changes>();
  league.ask<SeasonClose>("how: WITHOUT_RESULT reason: 'Flood'").body<Changes>();
}

int64_t with_cause(const google::protobuf::RepeatedPtrField<Fixture>& matches, MatchCause cause) {
  return std::ranges::count(matches, cause, &Fixture::cause);
}

} // namespace

BOOST_AUTO_TEST_CASE(an_unfinished_upgrade_stores_only_what_the_old_version_reads) {
  two_divisions league{4, 2, of_0_2};
  const auto listed = league.match(12);
  decide_everything(league);
  const auto stored = shown(league.divisions["town.1"]);
  for (const auto* field : {"cause", "listed_slot"})
    BOOST_TEST(stored.find(field) == std::string::npos, field);
  BOOST_TEST(league.match(12).listed() == listed.date() + "||" + listed.round() + '|');
  BOOST_TEST(league.divisions["town.1"].rules().adjustments(0).reason()
             == actors::old_halving_reason);
  // Readers and handlers see the causes all the same.
  const auto list = league.ask<FixtureListGet>("").body<FixtureList>();
  BOOST_TEST(with_cause(list.fixtures(), TEAM_WITHDREW) == 6);
  BOOST_TEST(with_cause(list.fixtures(), SEASON_ENDED) == 6);
  BOOST_TEST(list.rules().adjustments(0).cause() == SPLIT_HALVING);
  BOOST_TEST(league.ask<SeasonReopen>("").body<Changes>().changed() == 6U);
}

BOOST_AUTO_TEST_CASE(an_old_season_is_converted_by_its_first_decision_after_the_upgrade) {
  two_divisions old{4, 2, of_0_2};
  two_divisions recent;
  for (auto* league : {&old, &recent}) {
    // Before the first result, a recent withdrawal would remove matches instead of voiding them.
    league->ask<ResultCreate>("number: 1 score { home: 1 }").body();
    decide_everything(*league);
    league->revision = UINT32_MAX;
    league->ask<SeasonReopen>("").body<Changes>();
    league->divisions["town.1"].mutable_rules()->mutable_adjustments(0)->clear_reason();
    BOOST_TEST(league->divisions["town.1"].typed_causes());
    // The moved match is still known to have been moved by hand.
    BOOST_TEST(league->to_division(league->lists["town.1"]).body<Changes>().changed() == 0U);
  }
  BOOST_TEST(old.everything() == recent.everything());
}

BOOST_AUTO_TEST_CASE(a_reason_neither_destroys_nor_fakes_a_cause) {
  two_divisions league;
  league.ask<FixturesChange>("matches {number: 1 make_void: true} reason: 'Flood'").body();
  league.ask<SeasonClose>("how: WITHOUT_RESULT reason: 'Flood'").body<Changes>();
  league.divisions["town.1"].clear_decisions();
  BOOST_TEST(league.ask<SeasonReopen>("").body<Changes>().changed() == 11U);
  BOOST_TEST(league.match(1).state() == VOID);

  const auto team = league.match(2).home();
  league.ask<TeamWithdraw>("results_stand: true team: '" + team + "'").body<Changes>();
  league.ask<FixtureUpdate>("number: 2 reason: 'See the minutes'").body<Fixture>();
  BOOST_TEST(league.match(2).reason() == "See the minutes");
  BOOST_TEST(league.match(2).cause() == TEAM_WITHDREW);
  BOOST_TEST(league.match(2).cause_team() == team);

  TableAdjust deduction;
  deduction.set_team("a");
  deduction.set_points(-1);
  deduction.set_reason(std::string{actors::old_halving_reason});
  league.to_division(deduction).body<Changes>();
  BOOST_TEST(league.ask<FixtureListGet>("").body<FixtureList>().rules().adjustments(0).cause()
             == LEAGUE_DECISION);
}
