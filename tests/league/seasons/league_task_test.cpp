// The calls of a league's tasks: refusals, deleted receivers, upgrades and the limit on open calls.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "tests/league/seasons/league_world.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

const std::string task_season = "pyramid: 'sun' season: '2026-27' ";
const std::string move_of_ash = task_season + "team: 'ash' to_league: 'sun.2'";

league_world league_before_rollover() {
  auto world = sunday_league();
  world.play("sun.1");
  world.play("sun.2");
  return world;
}

/// An entity refuses every call after the first `accepted`. A deleted one answers NOT_FOUND.
void refuse_calls(league_world& world, const std::string& address, ErrorCode code,
                  int accepted = 0) {
  world.intercept = [=](const header& head, uint32_t) mutable -> std::optional<refusal> {
    if (head.to != address || head.call == 0 || accepted-- > 0)
      return std::nullopt;
    return refusal{code, "Refused."};
  };
}

} // namespace

BOOST_AUTO_TEST_CASE(a_refusal_before_any_change_ends_a_rollover_and_releases_the_tables) {
  for (const auto* address :
       {"team-manager/sun", "fixture-manager/sun.2/2026-27", "sponsor-manager/sun"}) {
    auto world = league_before_rollover();
    refuse_calls(world, address, NOT_FOUND);
    BOOST_TEST(world.refusal_of<RolloverConfirm>(task_season) == "not-found: Refused.");
    BOOST_TEST(world.refusal_of<SeasonNext>(in_season("sun.1")) == "not-found: Refused.");
    BOOST_TEST(!world.has_timers());
    world.intercept = {};
    world.run<TableAdjust>(in_season("sun.1") + "team: 'ash' points: -1");
    world.run<RolloverConfirm>(task_season);
  }
}

BOOST_AUTO_TEST_CASE(a_refused_hold_ends_an_undo_and_releases_the_new_season) {
  auto world = league_before_rollover();
  world.run<RolloverConfirm>(task_season);
  refuse_calls(world, "match-desk/sun.2/2027-28", NOT_FOUND);
  BOOST_TEST(world.refusal_of<RolloverUndo>(task_season) == "not-found: Refused.");
  world.play("sun.1", "2027-28", 1);
  world.play("sun.2", "2027-28", 1);
}

BOOST_AUTO_TEST_CASE(after_its_first_change_a_rollover_always_finishes) {
  for (const auto code : {NOT_FOUND, OVERLOADED, DEADLINE_EXCEEDED}) {
    auto world = league_before_rollover();
    world.dead_letters = "";
    refuse_calls(world, "stats-manager/sun.1/2027-28", code);
    BOOST_TEST(world.start(from_text<RolloverConfirm>(task_season)).has_value()
               == (code == NOT_FOUND));
    if (code != NOT_FOUND)
      world.fire_timer("pyramid/sun");
    BOOST_TEST(world.last_answer().value().outcome.code == OK);
    BOOST_TEST(world.dead_letters.value() == (code == OVERLOADED ? "Refused." : ""));
    BOOST_TEST(world.audit() == "");
  }
}

BOOST_AUTO_TEST_CASE(a_team_returns_when_its_new_season_is_deleted_after_the_check) {
  auto world = sunday_league();
  refuse_calls(world, "fixture-manager/sun.2/2026-27", NOT_FOUND, 1);
  BOOST_TEST(world.refusal_of<TeamMove>(move_of_ash) == "not-found: Refused.");
  BOOST_TEST(std::ranges::count(world.list("sun.1").fixtures(), TEAM_MOVED, &Fixture::cause) == 3);
  BOOST_TEST(world.table("sun.1").rows_size() == 4);
  BOOST_TEST(world.registered("sun.1") == "ash bay cob dun");
}

BOOST_AUTO_TEST_CASE(a_league_can_drop_the_division_of_a_deleted_league) {
  auto world = sunday_league();
  world.add_season("vets", {"ivy", "oak"});
  world.run<PyramidJoin>("pyramid: 'vets' joined_to: 'sun'");
  world.run<PyramidUpdate>(two_divisions + "divisions { league: 'vets' name: 'Vets' tier: 3 }");
  refuse_calls(world, "pyramid/vets", NOT_FOUND);
  world.run<PyramidUpdate>(two_divisions);
  BOOST_TEST(world.league("sun").divisions_size() == 2);
}

BOOST_AUTO_TEST_CASE(an_upgrade_can_finish_at_any_point_of_a_task) {
  for (int finish_at = 0, requests = 0; finish_at <= requests; ++finish_at) {
    auto world = sunday_league();
    world.revision = finish_at == 0 ? 4 : 3;
    requests = 0;
    auto reports = 0;
    world.intercept = [&](const header& head, uint32_t number) {
      reports += number == number_of<PyramidReport> ? 1 : 0;
      const auto is_of_league = head.from == "pyramid/sun" || head.to == "pyramid/sun";
      if (is_of_league && ++requests == finish_at)
        world.revision = 4;
      return std::nullopt;
    };
    world.ask<Changes>(from_text<TeamMove>(move_of_ash));
    BOOST_TEST(world.table("sun.2").rows_size() == 5);
    world.play("sun.1");
    world.play("sun.2");
    world.ask<Changes>(from_text<RolloverConfirm>(task_season));
    BOOST_TEST(world.table("sun.2", "2027-28").rows_size() == 5);
    BOOST_TEST(world.registered("sun.1") == "bay cob elm");
    BOOST_TEST(world.audit() == "");
    BOOST_TEST(!world.has_timers());
    BOOST_TEST((reports == 0) == (finish_at == 0));
  }
}

BOOST_AUTO_TEST_CASE(a_stage_with_too_many_requests_waits_for_reports_for_the_rest) {
  actors::league_task work{{}, "sun", {}};
  for (size_t i = 0; i <= max_open_calls; ++i)
    work.await_season("sun." + std::to_string(i), "2026-27");
  work.enter(actors::PyramidTask::STARTING);
  BOOST_TEST(work.task().step().awaited() == max_open_calls + 2);
  const auto made = work.take_decision();
  BOOST_TEST(!!made.messages.at(max_open_calls - 1).call);
  BOOST_TEST(!made.messages.at(max_open_calls).call);
}

BOOST_AUTO_TEST_CASE(tasks_open_one_call_per_competition_and_one_more) {
  static_assert(size_t{actors::max_divisions + actors::max_known_cups} < max_open_calls);
  auto world = league_before_rollover();
  world.run<RolloverConfirm>(task_season);
  world.run<RolloverUndo>(task_season);
  BOOST_TEST(world.most_open_calls() == 3U);
}
