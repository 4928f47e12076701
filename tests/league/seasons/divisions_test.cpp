// A league's settings and divisions, and how they reach its seasons.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/pyramid/league_description.hpp"
#include "tests/league/seasons/league_world.hpp"
#include "tests/support/actors/small_pyramid.hpp"

using namespace touchline;
using namespace touchline::testing;

BOOST_AUTO_TEST_CASE(seasons_take_their_name_zone_and_places_from_the_league) {
  auto world = sunday_league();
  BOOST_TEST(world.table("sun.1").league_name() == "Premier");
  BOOST_TEST(world.list("sun.1").rules().relegated() == 1u);
  BOOST_TEST(world.list("sun.2").rules().promoted() == 1u);
  auto update = from_text<PyramidUpdate>(two_divisions + "revision: 1 mask: 'time_zone'");
  *update.mutable_settings() = from_text<LeagueSettings>("time_zone: 'Europe/Dublin'");
  update.mutable_divisions(0)->set_name("Top");
  update.mutable_divisions(1)->mutable_promotion()->set_down(9);
  const auto league = world.ask<League>(update);
  BOOST_TEST(league.revision() == 2u);
  BOOST_TEST(league.settings().name() == "Sunday League");
  BOOST_TEST(world.table("sun.1").league_name() == "Top");
  BOOST_TEST(world.list("sun.1").rules().relegated() == 4u, "as many as the table has");
  BOOST_TEST(world.list("sun.2").rules().time_zone() == "Europe/Dublin");
  BOOST_TEST(
    world.refusal_of<PyramidUpdate>(two_divisions + "revision: 1").starts_with("conflict"));
  BOOST_TEST(
    world.refusal_of<PyramidUpdate>(two_divisions + "revision: 0").starts_with("already-exists"));
  BOOST_TEST(!world.has_timers());
}

BOOST_AUTO_TEST_CASE(neither_a_season_nor_an_undo_changes_what_the_league_sets) {
  auto world = sunday_league();
  BOOST_TEST(world.refusal_of<SeasonUpdate>(in_season("sun.1") + "rules {} mask: 'relegated'")
             == "conflict: Promotion and relegation for Premier are part of the league's settings. "
                "Change them there.");
  world.run<TableAdjust>(in_season("sun.1") + "team: 'ash' points: -3");
  auto update = from_text<PyramidUpdate>(two_divisions);
  update.mutable_divisions(1)->mutable_promotion()->set_down(2);
  world.ask<League>(update);
  world.run<DecisionUndo>(in_season("sun.1") + "team: 'ash'");
  BOOST_TEST(world.list("sun.1").rules().adjustments().empty());
  BOOST_TEST(world.list("sun.1").rules().relegated() == 2u);
}

BOOST_AUTO_TEST_CASE(a_league_that_cannot_be_is_refused) {
  league_world world;
  const auto with = [&world](const std::string& lower) {
    return world.refusal_of<PyramidUpdate>(
      "pyramid: 'sun' settings { name: 'Sun' } divisions { league: 'sun.1' name: 'A' tier: 2 } "
      "divisions { "
      + lower + " }");
  };
  const auto says = [&with](const std::string& lower, const char* part) {
    const auto why = with(lower);
    BOOST_TEST((why.starts_with("invalid-argument") && why.find(part) != std::string::npos), why);
  };
  says("name: 'A'", "Two divisions are called A");
  says("name: 'B' league: 'sun.1'", "List each division once");
  says("name: ''", "name");
  says("name: 'B' tier: 10000", "between 1 and 9999");
  says("name: 'B' tier: 3 promotion { league: 'sun.7' up: 1 }", "not one of the league's");
  says("name: 'B' tier: 2 promotion { league: 'sun.1' up: 1 }", "must lead to a higher tier");
  says("name: 'B' league: 'sun.2' promotion { league: 'sun.2' up: 1 }", "higher tier");
  says("name: 'B' tier: 3 age_group: 'U9' promotion { league: 'sun.1' up: 1 }", "age groups");
  says("name: 'B' tier: 3 promotion { league: 'sun.1' play_offs: 3 }", "0, 2, 4 or 8");
  std::string many = "name: 'B'";
  for (int i = 2; i < actors::max_divisions; ++i)
    many.append("} divisions { name: 'D").append(std::to_string(i)).append("'");
  says(many + "} divisions { name: 'Last'", "at most 1200");
  BOOST_TEST(world.league("sun").revision() == 0u);
  BOOST_TEST(with(many) == "");
}

BOOST_AUTO_TEST_CASE(an_old_league_is_adopted_by_key_and_never_taken_over_by_a_new_one) {
  league_world world;
  world.add_season("old.1", {"ash", "bay", "cob"}, "relegated: 1");
  world.add_season("old.4", {"dun", "elm"});
  world.play("old.1");
  BOOST_TEST(world.registered("old.1") == "ash bay");
  const std::string update = "pyramid: 'old' revision: 0 settings { name: 'Old' } ";
  BOOST_TEST(world.refusal_of<PyramidUpdate>(update + "divisions { name: 'New' }")
               .starts_with("already-exists"));
  world.run<PyramidUpdate>(update
                           + "divisions { league: 'old.1' name: 'Top' } divisions { name: 'New' }");
  BOOST_TEST(world.league("old").divisions(1).league() == "old.5");
  BOOST_TEST(world.registered("old.1") == "ash bay cob", "no path leads down");
  BOOST_TEST(world.table("old.4").league_name() == "Old old.4");
}

BOOST_AUTO_TEST_CASE(a_division_is_removed_only_without_teams) {
  auto world = sunday_league();
  world.run<PyramidUpdate>(two_divisions + "divisions { name: 'Spare' }");
  world.run<PyramidUpdate>(two_divisions);
  BOOST_TEST(world.league("sun").divisions_size() == 2);
  BOOST_TEST(
    world.refusal_of<PyramidUpdate>("pyramid: 'sun' divisions { league: 'sun.1' name: 'Premier' }")
      .starts_with("conflict: One still has teams."));
}

BOOST_AUTO_TEST_CASE(a_league_that_is_separated_again_has_its_own_name_and_rules) {
  auto world = sunday_league();
  world.add_season("mon", {"ivy", "oak", "yew"}, "relegated: 1");
  world.run<PyramidUpdate>(two_divisions + "divisions { league: 'mon' name: 'Two' tier: 3 }");
  world.run<PyramidJoin>("pyramid: 'mon' joined_to: 'sun'");
  BOOST_TEST(world.list("mon").rules().relegated() == 0u);
  BOOST_TEST(world.refusal_of<PyramidJoin>("pyramid: 'mon' joined_to: 'tue'") != "");
  BOOST_TEST(world.refusal_of<PyramidJoin>("pyramid: 'sun' joined_to: 'tue'") != "");
  BOOST_TEST(world.refusal_of<RolloverConfirm>("pyramid: 'mon' season: '2026-27'")
             == "conflict: This league is now part of sun. Make the change there.");
  world.run<PyramidUpdate>(two_divisions);
  world.run<PyramidJoin>("pyramid: 'mon'");
  BOOST_TEST(world.table("mon").league_name() == "Old mon");
  BOOST_TEST(world.list("mon").rules().relegated() == 1u);
}

BOOST_AUTO_TEST_CASE(a_joined_league_is_dropped_as_a_whole_and_is_then_separate) {
  auto world = sunday_league();
  const std::string monday = "divisions { league: 'mon.1' name: 'Two' tier: 3 } ";
  const auto both = monday + "divisions { league: 'mon.2' name: 'Three' tier: 4 }";
  world.run<PyramidUpdate>("pyramid: 'mon' settings { name: 'Monday' } "
                           "divisions { league: 'mon.1' name: 'Monday A' } "
                           "divisions { league: 'mon.2' name: 'Monday B' }");
  world.add_season("mon.1", {"ivy", "oak"});
  world.run<PyramidUpdate>(two_divisions + both);
  world.run<PyramidJoin>("pyramid: 'mon' joined_to: 'sun'");
  BOOST_TEST(world.refusal_of<PyramidUpdate>(two_divisions + monday)
               .starts_with("conflict: Three cannot be removed on its own"));
  world.ask<League>(from_text<PyramidUpdate>(two_divisions));
  BOOST_TEST(world.league("mon").joined_to() == "");
  world.settle();
  BOOST_TEST(world.table("mon.1").league_name() == "Monday A");
}

BOOST_AUTO_TEST_CASE(an_automatic_league_is_read_as_divisions_that_stay_as_they_are) {
  league_world world;
  world.run<PyramidCreate>(small_pyramid().DebugString());
  const auto league = world.league("en");
  BOOST_TEST(league.automatic_rollover());
  BOOST_TEST(league.divisions(1).promotion().ShortDebugString()
             == "league: \"en.1\" up: 1 play_offs: 2 down: 2");
  BOOST_TEST(world.refusal_of<PyramidUpdate>("pyramid: 'en' divisions { name: 'New' }")
               .starts_with("conflict"));
  BOOST_TEST(
    world.refusal_of<RolloverConfirm>("pyramid: 'en' season: '2022-23'").starts_with("conflict"));
  world.run<PyramidUpdate>("pyramid: 'en' settings { time_zone: 'Asia/Tokyo' } mask: 'time_zone'");
  BOOST_TEST(world.list("en.2", "2022-23").rules().time_zone() == "Asia/Tokyo");
  BOOST_TEST(world.list("en.2", "2022-23").rules().play_offs() == 2u);
}
