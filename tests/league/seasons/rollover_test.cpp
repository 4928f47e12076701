// The move from one season to the next.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/clubs.hpp"
#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "tests/league/seasons/league_world.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

const std::string this_season = "pyramid: 'sun' season: '2026-27' ";

league_world played_sunday_league() {
  auto world = sunday_league();
  world.play("sun.1");
  world.play("sun.2");
  return world;
}

RolloverPlan plan_of(league_world& world, const std::string& request = this_season) {
  const auto plan = world.preview(from_text<RolloverRequest>(request));
  BOOST_TEST_REQUIRE((plan ? "" : plan.error().text) == "");
  return *plan;
}

/// "ash bay | cob dun | leaving: elm".
std::string outline(const RolloverPlan& plan) {
  std::string text;
  for (const auto& x : plan.divisions())
    text.append(text.empty() ? "" : " | ").append(league_world::keys_in(x.teams()));
  return plan.leaving().empty() ? text
                                : text + " | leaving: " + league_world::keys_in(plan.leaving());
}

/// The kinds of a plan's issues, with "!" after those that block it.
std::string issues_of(const RolloverPlan& plan) {
  std::string text;
  for (const auto& x : plan.issues())
    text.append(text.empty() ? "" : " ")
      .append(RolloverIssueKind_Name(x.kind()))
      .append(x.blocks() ? "!" : "");
  return text;
}

std::string placed(const std::string& from, const std::string& team, const std::string& to) {
  return "placements { from_league: '" + from + "' team: '" + team + "' to_league: '" + to + "' } ";
}

std::string next_teams(league_world& world, const std::string& league) {
  return league_world::keys_in(world.list(league, "2027-28").teams());
}

/// The league "mon" has joined as the third division. Nobody has played its matches yet.
league_world with_joined_league() {
  auto world = played_sunday_league();
  world.add_season("mon", {"ivy", "oak", "rye", "yew"});
  world.run<PyramidUpdate>(two_divisions
                           + "divisions { league: 'mon' name: 'Two' tier: 3 "
                             "promotion { league: 'sun.2' up: 1 down: 1 } }");
  world.run<PyramidJoin>("pyramid: 'mon' joined_to: 'sun'");
  return world;
}

} // namespace

BOOST_AUTO_TEST_CASE(teams_change_divisions_with_their_money_and_suspensions) {
  auto world = sunday_league();
  world.run<SponsorCreate>("league: 'sun.2' sponsor: 'ink' name: 'Ink' "
                           "amount_per_season { minor_units: 100 currency: 'GBP' }");
  world.run<DeskUpdate>(in_season("sun.2") + "rules { cards: true }");
  world.play("sun.1");
  world.play("sun.2");
  BOOST_TEST(world.registered("sun.1") == "ash bay cob dun", "nobody leaves at the season's end");
  world.run<PlayerSuspend>(in_season("sun.2") + "team: 'elm' name: 'Ann' matches: 2");
  const auto plan = plan_of(world);
  BOOST_TEST(outline(plan) == "ash bay cob elm | fig gum haw dun");
  BOOST_TEST(issues_of(plan) == "");
  const auto reply = world.ask<Changes>(
    from_text<RolloverConfirm>(this_season + "fingerprint: '" + plan.fingerprint() + "'"));
  BOOST_TEST(reply.text()
             == "The 2027-28 season has started: Premier with 4 teams, One with 4 teams.");
  BOOST_TEST(reply.season() == "2027-28");
  BOOST_TEST(world.table("sun.1", "2027-28").rows_size() == 4);
  BOOST_TEST(world.registered("sun.1") == "ash bay cob elm");
  world.settle();
  BOOST_TEST(world.team("sun.1", "elm").league() == "sun.1");
  BOOST_TEST(world.team("sun.1", "elm").balances(0).minor_units() == 40);
  const auto desk = world.ask<Desk>(from_text<DeskGet>(in_season("sun.1", "2027-28")));
  BOOST_TEST_REQUIRE(desk.suspensions_size() == 1);
  BOOST_TEST(desk.suspensions(0).team() == "elm");
  BOOST_TEST(world.refusal_of<TableAdjust>(in_season("sun.1") + "team: 'ash' points: -1") != "");
  BOOST_TEST(world.refusal_of<RolloverConfirm>(this_season)
             == "already-exists: The 2027-28 season has already started in Premier.");
}

BOOST_AUTO_TEST_CASE(a_refused_rollover_starts_nothing_and_leaves_the_tables_correctable) {
  auto world = sunday_league();
  world.play("sun.1");
  BOOST_TEST(issues_of(plan_of(world)) == "SEASON_NOT_OVER!");
  BOOST_TEST(world.refusal_of<RolloverConfirm>(this_season)
               .starts_with("conflict: The 2026-27 season is not over in One: 6 results"));
  world.play("sun.2");
  const auto seen = "fingerprint: '" + plan_of(world).fingerprint() + "'";
  world.run<TableAdjust>(in_season("sun.1") + "team: 'ash' points: -20");
  BOOST_TEST(
    world.refusal_of<RolloverConfirm>(this_season + seen).starts_with("conflict: A table"));
  BOOST_TEST(world
               .refusal_of<RolloverConfirm>(this_season
                                            + "fixtures { league: 'sun.2' fixtures { home: 'elm' "
                                              "away: 'fig' date: '2027-09-05' } }")
               .starts_with("invalid-argument: One: "));
  BOOST_TEST(world.refusal_of<FixtureListGet>(in_season("sun.1", "2027-28")) != "");
  BOOST_TEST(world.registered("sun.1") == "ash bay cob dun");
  world.run<DecisionUndo>(in_season("sun.1") + "team: 'ash'");
  world.run<RolloverConfirm>(this_season + seen
                             + "fixtures { league: 'sun.2' fixtures { home: 'dun' away: 'fig' "
                               "date: '2027-09-05' } }");
  BOOST_TEST(world.list("sun.2", "2027-28").fixtures_size() == 1);
  BOOST_TEST(world.list("sun.1", "2027-28").fixtures_size() == 6);
}

BOOST_AUTO_TEST_CASE(a_rollover_that_gets_no_answer_gives_up_and_releases_the_tables) {
  auto world = played_sunday_league();
  world.is_unreachable = [](const auto& to) { return to == "fixture-manager/sun.2/2026-27"; };
  BOOST_TEST(!world.start(from_text<RolloverConfirm>(this_season)));
  world.fire_timer("pyramid/sun");
  BOOST_TEST(world.last_answer().value().outcome.code == UNAVAILABLE);
  world.run<TableAdjust>(in_season("sun.1") + "team: 'ash' points: -1");
  // The second attempt receives the late answer to the first one, too.
  BOOST_TEST(!world.start(from_text<RolloverConfirm>(this_season)));
  BOOST_TEST(world.refusal_of<TableAdjust>(in_season("sun.1") + "team: 'ash' points: -1")
               .starts_with("conflict: The next season of Premier is being started"));
  BOOST_TEST(
    world.refusal_of<PyramidUpdate>(two_divisions).starts_with("conflict: Another change"));
  world.is_unreachable = [](const auto&) { return false; };
  world.settle();
  BOOST_TEST(next_teams(world, "sun.2") == "fig gum haw dun");
  BOOST_TEST(!world.has_timers());
}

BOOST_AUTO_TEST_CASE(the_secretary_places_renames_adds_and_removes_teams) {
  auto world = played_sunday_league();
  world.run<PyramidUpdate>(two_divisions + "divisions { name: 'Two' tier: 3 }");
  BOOST_TEST(issues_of(plan_of(world)) == "TOO_FEW_TEAMS");
  auto request = this_season + placed("sun.1", "dun", "sun.1") + placed("sun.2", "haw", "sun.3")
                 + placed("sun.1", "bay", "");
  BOOST_TEST(issues_of(plan_of(world, request)) == "TOO_FEW_TEAMS!");
  BOOST_TEST(issues_of(plan_of(world, request + "placements { name: 'ASH' to_league: 'sun.3' }"))
             == "NAME_TAKEN!");
  request += "placements { name: 'Ash' to_league: 'sun.3' } "
             "placements { from_league: 'sun.2' team: 'elm' name: 'Elm Town' to_league: 'sun.1' }";
  const auto plan = plan_of(world, request);
  BOOST_TEST(outline(plan) == "ash cob dun elm | fig gum | haw ash-2 | leaving: bay");
  BOOST_TEST(plan.divisions(0).teams(3).move() == PROMOTED);
  world.run<RolloverConfirm>(request);
  BOOST_TEST(world.registered("sun.3") == "ash-2 haw");
  BOOST_TEST(world.list("sun.3", "2027-28").rules().meetings() == 1u);
  BOOST_TEST(world.team("sun.1", "bay").relegated());
  BOOST_TEST(world.team("sun.1", "elm").name() == "Elm Town");
  BOOST_TEST(world.table("sun.2").rows(0).name() == "ELM");
  BOOST_TEST(!world.preview(from_text<RolloverRequest>(this_season + placed("sun.1", "x", ""))));
}

BOOST_AUTO_TEST_CASE(parallel_divisions_share_the_relegated_teams_and_age_groups_stay) {
  league_world world;
  world.run<PyramidUpdate>(
    two_divisions
    + "divisions { name: 'South' tier: 2 promotion { league: 'sun.1' play_offs: 2 down: 1 } } "
      "divisions { name: 'U12' age_group: 'U12' }");
  world.add_season("sun.1", {"ash", "bay", "cob", "dun"});
  world.add_season("sun.2", {"elm", "fig"});
  world.add_season("sun.3", {"gum", "haw", "ivy"});
  world.add_season("sun.4", {"oak", "yew"});
  for (const auto* x : {"sun.1", "sun.2", "sun.3", "sun.4"})
    world.play(x);
  BOOST_TEST(outline(plan_of(world)) == "ash bay elm gum | fig cob | haw ivy dun | oak yew");
  BOOST_TEST(outline(plan_of(world, this_season + placed("sun.1", "cob", "sun.3")))
             == "ash bay elm gum | fig dun | haw ivy cob | oak yew");
}

BOOST_AUTO_TEST_CASE(two_teams_of_a_club_are_kept_in_separate_divisions) {
  auto world = played_sunday_league();
  world.run<ClubCreate>("pyramid: 'sun' name: 'Ash' teams: 'ash' teams: 'elm'");
  BOOST_TEST(outline(plan_of(world)) == "ash bay cob elm | fig gum haw dun");
  world.run<PyramidUpdate>(
    "pyramid: 'sun' settings { separate_club_teams: true } mask: 'separate_club_teams'");
  BOOST_TEST(outline(plan_of(world)) == "ash bay cob fig | elm gum haw dun");
  BOOST_TEST(issues_of(plan_of(world)) == "PROMOTION_PASSED_ON");
  world.run<ClubCreate>("pyramid: 'sun' name: 'Dun' teams: 'dun' teams: 'haw'");
  BOOST_TEST(world.refusal_of<RolloverConfirm>(this_season)
               .starts_with("conflict: HAW and DUN would play in One together"));
  world.run<RolloverConfirm>(this_season + placed("sun.1", "dun", "sun.1"));
  BOOST_TEST(next_teams(world, "sun.1") == "ash bay cob dun fig");
}

BOOST_AUTO_TEST_CASE(level_teams_on_a_line_are_pointed_out_and_withdrawn_teams_leave) {
  auto world = sunday_league();
  world.run<TeamWithdraw>(in_season("sun.1") + "team: 'bay' results_stand: false");
  world.play("sun.1");
  for (int i = 1; i <= 6; ++i)
    world.run<ResultCreate>(in_season("sun.2") + "score {} number: " + std::to_string(i));
  const auto plan = plan_of(world);
  BOOST_TEST(league_world::keys_in(plan.leaving()) == "bay");
  BOOST_TEST_REQUIRE(issues_of(plan) == "UNDECIDED_TIE");
  BOOST_TEST(plan.issues(0).text().starts_with("ELM, FIG, GUM and HAW are level in One"));
  world.run<RolloverConfirm>(this_season + placed("sun.1", "bay", "sun.2"));
  BOOST_TEST(world.team("sun.2", "bay").league() == "sun.2");
}

BOOST_AUTO_TEST_CASE(an_old_league_shows_who_would_leave_and_can_keep_them) {
  league_world world;
  world.add_season("sun", {"ash", "bay", "cob"}, "relegated: 1");
  world.run<PlayerAdd>(
    "league: 'sun' team: 'cob' player { name: 'Ann' position: 'GK' shirt_number: 1 }");
  world.play("sun");
  BOOST_TEST(outline(plan_of(world)) == "ash bay | leaving: cob");
  BOOST_TEST(issues_of(plan_of(world)) == "NO_DIVISION_TO_GO_TO");
  world.run<RolloverConfirm>(this_season + placed("sun", "cob", "sun"));
  BOOST_TEST(world.registered("sun") == "ash bay cob");
  BOOST_TEST(!world.team("sun", "cob").relegated());
  BOOST_TEST(world.team("sun", "cob").squad_size() == 1);
}

BOOST_AUTO_TEST_CASE(a_rollover_is_done_again_after_its_seasons_were_removed) {
  auto world = played_sunday_league();
  world.run<RolloverConfirm>(this_season);
  for (const auto* x : {"sun.1", "sun.2"})
    world.run<SeasonRemove>(in_season(x, "2027-28"));
  world.run<TableAdjust>(in_season("sun.2") + "team: 'elm' points: -20");
  world.run<RolloverConfirm>(this_season);
  BOOST_TEST(world.registered("sun.1") == "ash bay cob fig");
  BOOST_TEST(world.registered("sun.2") == "dun elm gum haw");
}

BOOST_AUTO_TEST_CASE(a_joined_league_gets_a_new_key_and_its_teams_are_carried) {
  auto world = played_sunday_league();
  world.add_season("mon", {"ash", "oak", "yew"}, {}, "2026");
  world.run<PlayerAdd>(
    "league: 'mon' team: 'ash' player { name: 'Ann' position: 'GK' shirt_number: 1 }");
  world.play("mon", "2026");
  world.run<PyramidUpdate>(two_divisions
                           + "divisions { league: 'mon' name: 'Two' tier: 3 "
                             "promotion { league: 'sun.2' up: 1 down: 1 } }");
  BOOST_TEST(
    world.refusal_of<RolloverConfirm>(this_season).starts_with("conflict: Two belongs to"));
  world.run<PyramidJoin>("pyramid: 'mon' joined_to: 'sun'");
  world.run<ClubCreate>("pyramid: 'sun' name: 'Ash' teams: 'mon/ash'");
  const auto plan = plan_of(world);
  BOOST_TEST(outline(plan) == "ash bay cob elm | fig gum dun ash-2 | oak yew haw");
  BOOST_TEST(issues_of(plan) == "TEAM_RENAMED");
  world.run<RolloverConfirm>(this_season + "fingerprint: '" + plan.fingerprint() + "'");
  BOOST_TEST(world.league("sun").divisions(2).league() == "sun.3");
  BOOST_TEST(world.league("sun").divisions(2).former_keys(0) == "mon");
  BOOST_TEST(world.registered("sun.3") == "haw oak yew");
  BOOST_TEST(world.team("sun.2", "ash-2").name() == "ASH (Two)");
  BOOST_TEST(world.team("sun.2", "ash-2").squad_size() == 1);
  BOOST_TEST(world.ask<Clubs>(from_text<ClubList>("pyramid: 'sun'")).clubs(0).teams(0) == "ash-2");
  BOOST_TEST(world.refusal_of<TableAdjust>(in_season("mon", "2026") + "team: 'oak' points: 1")
               .starts_with("conflict: The 2027-28 season has started"));
}

BOOST_AUTO_TEST_CASE(a_joined_team_that_missed_a_season_is_carried_when_it_is_added_by_name) {
  auto world = with_joined_league();
  world.run<TeamCreate>("league: 'mon' team: 'late' name: 'Late' squad { name: 'Ann' } "
                        "balance { minor_units: 500 currency: 'GBP' }");
  world.run<PlayerAdd>("league: 'mon' team: 'rye' player { name: 'Bea' }");
  world.run<TeamWithdraw>(in_season("mon") + "team: 'rye'");
  world.play("mon");
  world.run<RolloverConfirm>(this_season + "placements { name: 'Late' to_league: 'mon' }");
  BOOST_TEST(world.team("sun.3", "late").squad_size() == 1);
  BOOST_TEST_REQUIRE(world.team("sun.3", "late").balances_size() == 1);
  BOOST_TEST(world.team("sun.3", "late").balances(0).minor_units() == 500);
  for (const auto* division : {"sun.1", "sun.2", "sun.3"})
    world.play(division, "2027-28");
  world.run<RolloverConfirm>(
    "pyramid: 'sun' season: '2027-28' placements { name: 'RYE' to_league: 'sun.3' }");
  BOOST_TEST(world.team("sun.3", "rye").squad_size() == 1);
  BOOST_TEST(world.audit() == "");
}

BOOST_AUTO_TEST_CASE(repeating_the_rollover_of_a_join_loses_no_team) {
  auto world = with_joined_league();
  world.play("mon");
  world.run<RolloverConfirm>(this_season);
  const auto divisions = {"sun.1", "sun.2", "sun.3"};
  std::vector<std::string> before;
  for (const auto* division : divisions) {
    before.push_back(world.registered(division));
    world.run<SeasonRemove>(in_season(division, "2027-28"));
  }
  world.run<RolloverConfirm>(this_season);
  std::vector<std::string> after;
  for (const auto* division : divisions) {
    after.push_back(world.registered(division));
    BOOST_TEST(world.list(division, "2027-28").teams_size() == 4);
  }
  BOOST_TEST(after == before, boost::test_tools::per_element());
  BOOST_TEST(world.audit() == "");
}

BOOST_AUTO_TEST_CASE(the_audit_passes_after_a_division_is_emptied_and_removed) {
  auto world = played_sunday_league();
  world.run<RolloverConfirm>(this_season + placed("sun.1", "dun", "sun.1")
                             + placed("sun.2", "fig", "sun.1") + placed("sun.2", "gum", "")
                             + placed("sun.2", "haw", ""));
  world.run<PyramidUpdate>("pyramid: 'sun' divisions { league: 'sun.1' name: 'Premier' }");
  BOOST_TEST(world.audit() == "");
}

BOOST_AUTO_TEST_CASE(season_next_gives_the_same_seasons_during_and_after_an_upgrade) {
  for (const uint32_t revision : {2u, 3u}) {
    league_world world;
    world.revision = revision;
    world.add_season("sun.1", {"ash", "bay", "cob"}, "relegated: 1 time_zone: 'Europe/London'");
    world.add_season("sun.2", {"dun", "elm", "fig"}, "promoted: 1 relegated: 1");
    world.run<TableAdjust>(in_season("sun.1") + "team: 'bay' points: -1");
    world.play("sun.1");
    const auto next = in_season("sun.1") + "lower: 'sun.2' ";
    BOOST_TEST(world.refusal_of<SeasonNext>(next).starts_with(
      revision == 2 ? "conflict: The 2026-27 season of Old sun.2 has not finished"
                    : "conflict: The 2026-27 season is not over in Old sun.2"));
    world.play("sun.2");
    BOOST_TEST(world.refusal_of<SeasonNext>(next + "leave: 'oak'")
               == "not-found: There is no team \"oak\" in these divisions.");
    BOOST_TEST(world.refusal_of<SeasonNext>(next + "leave: 'elm'")
                 .starts_with("invalid-argument: Old sun.2"));
    BOOST_TEST(world.refusal_of<SeasonNext>(next + "lower: 'mon'")
                 .starts_with("invalid-argument: mon and sun.1 belong to different leagues"));
    BOOST_TEST(world.refusal_of<SeasonNext>(next + "lower: 'sun.3'").starts_with("not-found"));
    const auto reply
      = world.ask<Changes>(from_text<SeasonNext>(next + "join { team: 'gum' name: 'Gum' }"));
    world.settle();
    BOOST_TEST(reply.text().ends_with("Old sun.2 with 3 teams. FIG have left the league."));
    BOOST_TEST(next_teams(world, "sun.1") == "ash bay dun");
    BOOST_TEST(world.registered("sun.2") == "cob elm gum");
    const auto list = world.list("sun.1", "2027-28");
    BOOST_TEST(list.fixtures(0).date() == "2027-09-05");
    BOOST_TEST(list.rules().time_zone() == "Europe/London");
    BOOST_TEST(list.rules().relegated() == 1u);
    BOOST_TEST(list.rules().adjustments().empty());
    BOOST_TEST(world.refusal_of<SeasonNext>(next).starts_with("already-exists"));
  }
}

BOOST_AUTO_TEST_CASE(season_next_in_a_described_league_starts_all_divisions) {
  auto world = played_sunday_league();
  world.run<SeasonNext>(in_season("sun.2"));
  BOOST_TEST(next_teams(world, "sun.1") == "ash bay cob elm");
}
