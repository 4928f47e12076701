// Undoing the start of a season, with messages in any order.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/administration/joining.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "tests/league/seasons/league_world.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

const std::string ended_season = "pyramid: 'sun' season: '2026-27' ";
const std::string new_one = in_season("sun.2", "2027-28");

league_world finished_league(uint64_t seed = 1, uint32_t revision = UINT32_MAX) {
  league_world world{seed};
  world.revision = revision;
  world.run<PyramidUpdate>(two_divisions);
  world.add_season("sun.1", {"ash", "bay", "cob", "dun"});
  world.add_season("sun.2", {"elm", "fig", "gum", "haw"});
  world.play("sun.1");
  world.play("sun.2");
  return world;
}

/// Fig overtake Elm, who had won Division One.
std::string deduct_from_elm(league_world& world) {
  return world.refusal_of<TableAdjust>(in_season("sun.2") + "team: 'elm' points: -5");
}

std::string registrations(league_world& world) {
  return world.registered("sun.1") + " | " + world.registered("sun.2");
}

bool has_new_season(league_world& world, const std::string& division) {
  return world.refusal_of<FixtureListGet>(in_season(division, "2027-28")).empty();
}

/// What people can read of the old season and its teams.
std::string old_season_text(league_world& world) {
  auto text = registrations(world);
  for (const auto* division : {"sun.1", "sun.2"}) {
    auto list = world.list(division);
    for (auto& x : *list.mutable_teams()) {
      const auto team = world.team(division, x.team());
      text += team.name() + team.league() + team.season() + std::to_string(team.fixtures_size());
      x.clear_revision();
    }
    text += list.DebugString() + league_world::keys_in(world.table(division).rows());
  }
  return text;
}

} // namespace

BOOST_AUTO_TEST_CASE(an_undo_restores_new_leaving_returning_and_renamed_teams) {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    auto world = finished_league(seed);
    world.run<TeamCreate>("league: 'sun.1' team: 'old' name: 'Old'");
    world.run<TeamRelegate>("league: 'sun.1' team: 'old' season: '2025-26'");
    const auto before = old_season_text(world);
    const auto rollover
      = ended_season
        + "placements { name: 'New' to_league: 'sun.2' } "
          "placements { name: 'Old' to_league: 'sun.2' } "
          "placements { from_league: 'sun.2' team: 'haw' } "
          "placements { from_league: 'sun.1' team: 'ash' to_league: 'sun.1' name: 'Ash City' }";
    for (int attempt = 0; attempt < 2; ++attempt) {
      world.run<RolloverConfirm>(rollover);
      BOOST_TEST(registrations(world) == "ash bay cob elm | dun fig gum new old");
      world.run<TeamMove>("pyramid: 'sun' season: '2027-28' team: 'gum' to_league: 'sun.1'");
      world.run<RolloverUndo>(ended_season);
      BOOST_TEST(old_season_text(world) == before);
      BOOST_TEST(world.team("sun.1", "old").relegated());
      BOOST_TEST(world.audit() == "");
    }
    BOOST_TEST(world.refusal_of<RolloverUndo>(ended_season).starts_with("conflict: No season"));
    BOOST_TEST(deduct_from_elm(world) == "");
    world.run<RolloverConfirm>(rollover);
    BOOST_TEST(registrations(world) == "ash bay cob fig | dun elm gum new old");
    BOOST_TEST(!world.has_timers());
  }
}

BOOST_AUTO_TEST_CASE(a_result_before_the_hold_blocks_the_undo_and_one_after_it_is_refused) {
  const auto result = from_text<ResultCreate>(new_one + "number: 1 score { home: 1 }");
  const auto report = [](league_world& world) {
    const auto home = world.list("sun.2", "2027-28").fixtures(0).home();
    return world.refusal_of<ResultReport>(new_one + "number: 1 score { home: 1 } team: '" + home
                                          + "'");
  };
  for (const auto is_held : {false, true}) {
    auto world = finished_league();
    world.run<RolloverConfirm>(ended_season);
    const std::string slow = is_held ? "match-desk/sun.1/2027-28" : "fixture-manager/sun.2/2027-28";
    world.is_unreachable = [&slow](const std::string& to) { return to == slow; };
    BOOST_TEST(!world.start(from_text<RolloverUndo>(ended_season)));
    BOOST_TEST(world.start(result).value().outcome.code == (is_held ? CONFLICT : OK));
    if (is_held)
      BOOST_TEST(report(world).starts_with("conflict: The start of the season is being undone"));
    world.is_unreachable = [](const auto&) { return false; };
    BOOST_TEST(world.audit() == "");
    BOOST_TEST(has_new_season(world, "sun.1") == !is_held);
    BOOST_TEST(world.registered("sun.1") == (is_held ? "ash bay cob dun" : "ash bay cob elm"));
    if (!is_held)
      world.play("sun.1", "2027-28", 1);
  }
}

BOOST_AUTO_TEST_CASE(an_undo_that_times_out_is_refused_or_finished) {
  for (const std::string slow : {"match-desk/sun.1/2026-27", "fixture-manager/sun.1/2027-28",
                                 "stats-manager/sun.1/2027-28", "stats-manager/sun.1/2026-27"}) {
    auto world = finished_league();
    world.run<RolloverConfirm>(ended_season);
    world.is_unreachable = [&slow](const std::string& to) { return to == slow; };
    BOOST_TEST(!world.start(from_text<RolloverUndo>(ended_season)));
    world.fire_timer("pyramid/sun");
    const auto is_done = slow.starts_with("stats");
    BOOST_TEST(world.last_answer().value().outcome.code == (is_done ? OK : UNAVAILABLE));
    world.is_unreachable = [](const auto&) { return false; };
    BOOST_TEST(world.audit() == "");
    BOOST_TEST(deduct_from_elm(world).empty() == is_done);
    for (const auto* division : {"sun.1", "sun.2"})
      if (!is_done)
        world.play(division, "2027-28", 1);
  }
}

BOOST_AUTO_TEST_CASE(the_old_season_stays_closed_until_every_division_has_lost_the_new_one) {
  auto world = finished_league();
  world.run<RolloverConfirm>(ended_season);
  world.run<SeasonRemove>(new_one);
  BOOST_TEST(deduct_from_elm(world).starts_with("conflict: The 2027-28 season has started"));
  world.run<SeasonRemove>(in_season("sun.1", "2027-28"));
  BOOST_TEST(deduct_from_elm(world) == "");
  world.run<RolloverConfirm>(ended_season);
  BOOST_TEST(registrations(world) == "ash bay cob fig | dun elm gum haw");
  world.run<RolloverUndo>(ended_season);
  BOOST_TEST(registrations(world) == "ash bay cob dun | elm fig gum haw");
}

BOOST_AUTO_TEST_CASE(a_season_that_an_earlier_release_started_and_half_removed_is_repaired) {
  for (const int removed : {0, 1, 2}) {
    auto world = finished_league(1, 3);
    const auto before = old_season_text(world);
    world.run<RolloverConfirm>(ended_season
                               + "placements { name: 'New' to_league: 'sun.2' } "
                                 "placements { from_league: 'sun.2' team: 'haw' }");
    for (int i = 0; i < removed; ++i)
      world.run<SeasonRemove>(in_season(i == 0 ? "sun.2" : "sun.1", "2027-28"));
    BOOST_TEST(world.list("sun.2").next_season().empty() == (removed > 0));
    world.revision = UINT32_MAX;
    world.run<RolloverUndo>(ended_season);
    BOOST_TEST(old_season_text(world) == before);
    BOOST_TEST(deduct_from_elm(world) == "");
    world.run<RolloverConfirm>(ended_season);
    BOOST_TEST(registrations(world) == "ash bay cob fig | dun elm gum haw");
    BOOST_TEST(world.audit() == "");
  }
}

BOOST_AUTO_TEST_CASE(teams_that_an_undescribed_division_relegated_stay_relegated) {
  for (const uint32_t revision : {2u, 3u, 4u}) {
    league_world world;
    world.revision = revision;
    world.add_season("sun.1", {"ash", "bay", "cob"}, "relegated: 1");
    world.add_season("sun.2", {"dun", "elm", "fig"}, "promoted: 1 relegated: 1");
    world.play("sun.1");
    world.play("sun.2");
    const auto before = old_season_text(world);
    world.run<SeasonNext>(in_season("sun.1") + "lower: 'sun.2' join { team: 'gum' name: 'Gum' }");
    world.revision = UINT32_MAX;
    world.run<RolloverUndo>(ended_season);
    BOOST_TEST(old_season_text(world) == before);
    BOOST_TEST(world.audit() == "");
  }
}

BOOST_AUTO_TEST_CASE(an_undo_is_refused_after_a_later_season_or_a_join) {
  auto world = finished_league();
  world.run<RolloverConfirm>(ended_season);
  for (const std::string season : {"2027-28", "2028-29"}) {
    for (const auto* division : {"sun.1", "sun.2"})
      world.run<SeasonClose>(in_season(division, season) + "how: WITHOUT_RESULT");
    world.run<RolloverConfirm>("pyramid: 'sun' season: '" + season + "'");
    BOOST_TEST(
      world.refusal_of<RolloverUndo>(ended_season).ends_with("a later season has started."));
  }
  auto joined = finished_league();
  joined.add_season("mon", {"ivy", "oak", "rye"});
  joined.play("mon");
  joined.run<PyramidUpdate>(two_divisions + "divisions { league: 'mon' name: 'Two' tier: 3 }");
  joined.run<PyramidJoin>("pyramid: 'mon' joined_to: 'sun'");
  joined.run<RolloverConfirm>(ended_season);
  BOOST_TEST(joined.refusal_of<RolloverUndo>(ended_season).find("has joined") != std::string::npos);
}
