// A team changes division during a season.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/clubs.hpp"
#include "tests/league/seasons/league_world.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

std::string moving(const std::string& team, const std::string& to) {
  return "pyramid: 'sun' season: '2026-27' team: '" + team + "' to_league: '" + to + "' ";
}

/// A division's matches that are not void, and its table.
std::string standing_of(league_world& world, const std::string& league) {
  std::string text;
  for (const auto list = world.list(league); const auto& x : list.fixtures())
    if (x.state() != VOID)
      text.append(x.home()).append(x.away()).append(x.date()).append(x.score().ShortDebugString());
  return text + world.table(league).DebugString();
}

} // namespace

BOOST_AUTO_TEST_CASE(a_team_leaves_one_table_and_gets_undated_matches_in_the_other) {
  auto world = sunday_league();
  world.play("sun.1", "2026-27", 2);
  const auto before = standing_of(world, "sun.1") + standing_of(world, "sun.2");
  const auto preview
    = world.ask<Changes>(from_text<TeamMove>(moving("ash", "sun.2") + "preview: true"));
  BOOST_TEST(preview.text()
             == "ASH would leave Premier: 2 matches void, 1 result removed from the table. ASH "
                "would join One: 4 new matches to be given dates.");
  world.settle();
  BOOST_TEST(standing_of(world, "sun.1") + standing_of(world, "sun.2") == before);
  BOOST_TEST(world.ask<Changes>(from_text<TeamMove>(moving("ash", "sun.2"))).changed()
             == preview.changed());
  BOOST_TEST(world.table("sun.1").rows_size() == 3);
  BOOST_TEST(world.table("sun.1").note() == "");
  BOOST_TEST(world.table("sun.2").rows_size() == 5);
  BOOST_TEST(world.registered("sun.2") == "ash elm fig gum haw");
  world.settle();
  const auto matches = world.team("sun.2", "ash").fixtures();
  BOOST_TEST(matches.size() == 4);
  BOOST_TEST(std::ranges::count(matches, "ash", &Fixture::home) == 2);
  BOOST_TEST(std::ranges::count(matches, POSTPONED, &Fixture::state) == 4);
  BOOST_TEST(std::ranges::count(world.list("sun.1").fixtures(), TEAM_MOVED, &Fixture::cause) == 2);
  world.run<TeamMove>(moving("ash", "sun.1"));
  BOOST_TEST(standing_of(world, "sun.1") + standing_of(world, "sun.2") == before);
}

BOOST_AUTO_TEST_CASE(teams_that_moved_and_a_new_team_play_the_season_out_and_roll_over_once) {
  auto world = sunday_league();
  world.run<TeamCreate>("league: 'sun.2' name: 'Oak'");
  for (const auto& [team, to] : {std::pair{"oak", "sun.2"},
                                 {"ash", "sun.2"},
                                 {"bay", "sun.2"},
                                 {"elm", "sun.1"},
                                 {"ash", "sun.1"}})
    world.run<TeamMove>(moving(team, to));
  world.play("sun.1");
  world.play("sun.2");
  BOOST_TEST(world.table("sun.1").results() == 6u);
  BOOST_TEST(world.table("sun.2").results() == 10u);
  world.run<RolloverConfirm>("pyramid: 'sun' season: '2026-27'");
  BOOST_TEST(world.registered("sun.1") == "ash cob dun fig");
  BOOST_TEST(world.registered("sun.2") == "bay elm gum haw oak");
  BOOST_TEST(world.list("sun.1", "2027-28").rules().moved().empty());
}

BOOST_AUTO_TEST_CASE(a_move_that_cannot_be_changes_neither_division) {
  auto world = sunday_league();
  const auto says = [&world](const std::string& move, const char* start) {
    const auto why = world.refusal_of<TeamMove>(move);
    BOOST_TEST(why.starts_with(start), why);
  };
  says(moving("oak", "sun.2"), "not-found: The league has no team");
  says(moving("ash", "sun.9"), "not-found: The league has no division");
  says(moving("ash", "mon"), "not-found: The league has no division");
  says(moving("ash", "sun.1") + "from_league: 'sun.2'", "conflict: ASH play in Premier");
  says("pyramid: 'sun' season: '2025-26' team: 'ash' to_league: 'sun.2'",
       "conflict: 2025-26 is not");
  world.run<PyramidUpdate>(
    "pyramid: 'sun' settings { separate_club_teams: true } mask: 'separate_club_teams'");
  world.run<ClubCreate>("pyramid: 'sun' name: 'Ash' teams: 'ash' teams: 'elm'");
  says(moving("ash", "sun.2"), "conflict: ELM already play in One");
  world.run<TeamWithdraw>(in_season("sun.1") + "team: 'dun' results_stand: false");
  says(moving("dun", "sun.2"), "conflict: DUN have left Premier");
  world.play("sun.2", "2026-27", 4);
  says(moving("bay", "sun.2"), "conflict: It is too late to move BAY: One has played more");
  BOOST_TEST(world.table("sun.1").rows_size() == 3);
  BOOST_TEST(world.registered("sun.2") == "elm fig gum haw");
}

BOOST_AUTO_TEST_CASE(a_team_returns_when_its_new_division_refuses_it_after_all) {
  auto world = sunday_league();
  world.play("sun.2", "2026-27", 3);
  const auto before = standing_of(world, "sun.1");
  // The new division answers the check, and then passes half of its matches.
  world.is_unreachable = [](const auto& to) { return to == "fixture-manager/sun.1/2026-27"; };
  BOOST_TEST(!world.start(from_text<TeamMove>(moving("ash", "sun.2"))));
  world.play("sun.2", "2026-27", 1);
  world.is_unreachable = [](const auto&) { return false; };
  world.settle();
  BOOST_TEST(std::ranges::count(world.list("sun.1").fixtures(), TEAM_MOVED, &Fixture::cause) == 3);
  BOOST_TEST(standing_of(world, "sun.1") == before);
  BOOST_TEST(world.registered("sun.1") == "ash bay cob dun");
}

BOOST_AUTO_TEST_CASE(a_moved_team_meets_every_opponent_before_any_return_match) {
  auto world = sunday_league();
  world.run<SeasonUpdate>(in_season("sun.2") + "rules { meetings: 2 } mask: 'meetings'");
  world.run<TeamMove>(moving("ash", "sun.2"));
  std::string order;
  for (const auto list = world.list("sun.2"); const auto& x : list.fixtures())
    if (x.cause() == TEAM_MOVED)
      order.append(x.home() == "ash" ? " H " : " A ")
        .append(x.home() == "ash" ? x.away() : x.home());
  BOOST_TEST(order == " H elm A fig H gum A haw A elm H fig A gum H haw");
}

BOOST_AUTO_TEST_CASE(a_team_that_moves_back_meets_as_often_as_the_rules_say_by_then) {
  auto world = sunday_league();
  const auto meet = [&world](const char* times) {
    world.run<SeasonUpdate>(in_season("sun.2") + "mask: 'meetings' rules { meetings: " + times
                            + " }");
  };
  const auto matches_after_return = [&](const char* times) {
    world.run<TeamMove>(moving("ash", "sun.1"));
    meet(times);
    world.run<TeamMove>(moving("ash", "sun.2"));
    return std::ranges::count_if(world.list("sun.2").fixtures(), [](const Fixture& x) {
      return x.state() != VOID && (x.home() == "ash" || x.away() == "ash");
    });
  };
  meet("2");
  world.run<TeamMove>(moving("ash", "sun.2"));
  BOOST_TEST(matches_after_return("1") == 4);
  BOOST_TEST(matches_after_return("2") == 8);
}
