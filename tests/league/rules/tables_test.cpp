// Points, tie-breaks, deciders and splits, against tables that were worked out on paper.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/season_rules.hpp"
#include "league/forecast/possible_places.hpp"
#include "league/forecast/season_forecast.hpp"
#include "league/rules/table.hpp"
#include "server/exports/positions.hpp"
#include "server/forecasts/forecast_material.hpp"
#include "server/shared/formats/table_format.hpp"
#include "tests/support/actors/played_season.hpp"

#include <nlohmann/json.hpp>

using namespace touchline;
using namespace touchline::testing;
using league::shoot_out_winner;
using league::tie_break;

namespace {

/// "b3 a2 = c2": a letter for each team with its points, and "=" between tied teams.
std::string ranked(size_t teams, const std::vector<league::result>& results,
                   const league::rules& by) {
  std::string text;
  for (auto& row : league::compute_table(teams, results, by)) {
    text += text.empty() ? "" : row.level_with_above ? " = " : " ";
    text += static_cast<char>('a' + row.team);
    text += std::to_string(row.points);
  }
  return text;
}

league::result drawn(league::team_index home, league::team_index away, shoot_out_winner winner) {
  return {home, away, 1, 1, league::award::by_goals, winner};
}

league::rules with_shoot_outs() {
  league::rules by;
  by.points.shoot_out_win = 2;
  by.points.shoot_out_loss = 1;
  return by;
}

/// Four teams who meet once, on Sundays at 10:30.
FixtureListGenerate four_teams() {
  auto list = season_of(4);
  list.mutable_rules()->set_meetings(1);
  give(list, "ash", "birch", "2022-09-04");
  give(list, "cedar", "elm", "2022-09-04");
  give(list, "ash", "cedar", "2022-09-11");
  give(list, "birch", "elm", "2022-09-11");
  give(list, "ash", "elm", "2022-09-18");
  give(list, "birch", "cedar", "2022-09-21"); // a Wednesday evening
  for (auto& x : *list.mutable_fixtures()) {
    x.set_time(x.number() == 6 ? "19:45" : "10:30");
    x.set_round("Round " + std::to_string((x.number() + 1) / 2));
  }
  return list;
}

/// Ash 9 points, Birch 6, Cedar 3, Elm 0.
void play_home_wins(played_season& season, uint32_t from = 1, uint32_t to = 6) {
  for (auto number = from; number <= to; ++number)
    season.take(result_of(number, 1, 0));
}

/// Ash and Birch 7 points, Cedar 3, Elm 0. Nothing separates the first two.
void play_to_a_tie(played_season& season) {
  season.take(result_of(1, 1, 1));
  play_home_wins(season, 2);
}

uint32_t add_decider(played_season& season, const std::string& home, const std::string& away) {
  FixtureAdd add;
  add.set_home(home);
  add.set_away(away);
  add.set_date("2022-09-24");
  add.set_decider(true);
  return season.answer<Fixture>(add).number();
}

template <class Message>
Message with_penalties(Message result, uint32_t home, uint32_t away) {
  result.mutable_score()->set_shootout_home(home);
  result.mutable_score()->set_shootout_away(away);
  return result;
}

/// "1= ash 7, 1= birch 7, 3 cedar 3".
std::string places(played_season& season) {
  std::string text;
  const auto table = season.table();
  for (auto& x : table.rows()) {
    text.append(text.empty() ? "" : ", ").append(server::place_text(table, x)).append(" ");
    text.append(x.team()).append(" ").append(std::to_string(x.points()));
  }
  return text;
}

SeasonUpdate split_in_halves(bool rounded_up) {
  SeasonUpdate update;
  update.add_mask("split");
  auto& split = *update.mutable_rules()->mutable_split();
  split.add_sizes(2);
  split.add_sizes(2);
  split.set_meetings(2);
  split.set_points_halved(true);
  split.set_rounded_up(rounded_up);
  return update;
}

forecast::season_forecast forecast_of(const FixtureList& list) {
  const auto material = server::to_forecast_material(list).value();
  forecast::forecast_question question;
  question.seasons = material.seasons;
  question.by = material.by;
  question.options.runs = 2000;
  return forecast::forecast_season(question).value();
}

const forecast::chance& title_chance(const forecast::season_forecast& found, size_t team) {
  return found.outlook.teams.at(team).prizes[static_cast<size_t>(forecast::prize::champion)];
}

bool contains(const std::string& text, const char* part) {
  return text.find(part) != std::string::npos;
}

} // namespace

// -- points and tie-breaks ------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_shoot_out_replaces_the_points_for_a_draw_only_where_the_rules_say_so) {
  const std::vector results{drawn(0, 1, shoot_out_winner::home),
                            drawn(1, 2, shoot_out_winner::none),
                            drawn(0, 2, shoot_out_winner::home)};
  auto by = with_shoot_outs();
  BOOST_TEST(ranked(3, results, by) == "a4 b2 = c2");
  by.points.shoot_out_loss = 0;
  BOOST_TEST(ranked(3, results, by) == "a4 b1 = c1");
  BOOST_TEST(ranked(3, results, {}) == "a2 = b2 = c2");
}

BOOST_AUTO_TEST_CASE(bonuses_add_up_and_an_awarded_match_earns_none) {
  using enum league::bonus_kind;
  league::rules by;
  by.points.bonuses
    = {{goals_scored, 3, 1}, {winning_margin, 3, 1}, {narrow_defeat, 1, 1}, {clean_sheet, 0, 2}};
  const std::vector<league::result> results{
    {0, 1, 3, 0}, {1, 2, 3, 4}, {2, 0, 0, 3, league::award::away}};
  BOOST_TEST(ranked(3, results, by) == "a10 c4 b2");
  BOOST_TEST(league::compute_table(3, results, by)[0].extras.bonus == 4);
}

BOOST_AUTO_TEST_CASE(head_to_head_points_include_shoot_outs) {
  auto by = with_shoot_outs();
  by.tie_breaks = {tie_break::head_to_head_points};
  by.head_to_head_meetings = 1;
  BOOST_TEST(ranked(4,
                    {drawn(0, 1, shoot_out_winner::away), drawn(0, 2, shoot_out_winner::home),
                     drawn(1, 3, shoot_out_winner::away)},
                    by)
             == "b3 a3 d2 c1");
}

BOOST_AUTO_TEST_CASE(goal_average_is_exact_and_conceding_nothing_is_best) {
  const std::vector<league::result> results{
    {0, 5, 6, 3}, {1, 5, 2, 1}, {2, 5, 5, 2}, {3, 5, 1, 0}, {4, 5, 7, 3}};
  league::rules by;
  by.tie_breaks = {tie_break::goal_average};
  BOOST_TEST(ranked(6, results, by) == "d3 c3 e3 a3 = b3 f0");
  BOOST_TEST(ranked(4, {{0, 1, 0, 0}, {2, 3, 2, 2}}, by) == "a1 = b1 = c1 = d1");
  by.tie_breaks = {tie_break::fewer_goals_conceded};
  BOOST_TEST(ranked(6, results, by) == "d3 b3 c3 a3 = e3 f0");
}

BOOST_AUTO_TEST_CASE(fewer_matches_and_fewer_disciplinary_points_rank_higher) {
  const std::vector<league::result> results{{0, 2, 1, 0}, {1, 2, 1, 0}, {2, 0, 1, 0}};
  league::rules by;
  by.tie_breaks = {tie_break::fewer_matches};
  BOOST_TEST(ranked(3, results, by) == "b3 a3 c3");
  by.tie_breaks = {tie_break::fair_play};
  by.disciplinary_points = {4, 1};
  BOOST_TEST(ranked(3, results, by) == "c3 b3 a3");
}

BOOST_AUTO_TEST_CASE(points_per_game_include_bonuses) {
  league::rules by;
  by.points_per_game = true;
  by.points.bonuses = {{league::bonus_kind::clean_sheet, 0, 1}};
  BOOST_TEST(ranked(3, {{0, 2, 2, 1}, {2, 0, 1, 2}, {1, 2, 1, 0}}, by) == "b4 a6 c0");
}

BOOST_AUTO_TEST_CASE(impossible_points_are_refused) {
  const auto refusal_of = [](auto change) {
    SeasonRules rules;
    rules.set_rule_set("standard");
    rules.mutable_points()->set_win(3);
    rules.mutable_points()->set_draw(1);
    change(*rules.mutable_points());
    const auto by = actors::to_league_rules(rules, season_of(3).teams());
    return by ? "taken" : by.error();
  };
  BOOST_TEST(refusal_of([](Points& x) { x.set_shootout_win(2); }) == "taken");
  BOOST_TEST(contains(refusal_of([](Points& x) { x.set_shootout_win(4); }), "shoot-out"));
  BOOST_TEST(contains(refusal_of([](Points& x) { x.set_shootout_loss(1); }), "shoot-out"));
  BOOST_TEST(
    contains(refusal_of([](Points& x) { x.add_bonuses(); }), "The kind of a bonus must be"));
  BOOST_TEST(contains(refusal_of([](Points& x) { x.add_bonuses()->set_kind(CLEAN_SHEET); }),
                      "A bonus must be worth"));
}

BOOST_AUTO_TEST_CASE(a_league_match_takes_a_shoot_out_after_a_draw_if_the_rules_have_them) {
  played_season season{four_teams()};
  const auto draw = with_penalties(result_of(1, 1, 1), 3, 4);
  BOOST_TEST(contains(season.refusal_of(draw), "The ash v The birch is a league match"));
  SeasonUpdate update;
  update.add_mask("points");
  auto& points = *update.mutable_rules()->mutable_points();
  points.set_win(3);
  points.set_draw(1);
  points.set_shootout_win(2);
  points.set_shootout_loss(1);
  season.take(update);
  BOOST_TEST(contains(season.refusal_of(with_penalties(result_of(1, 2, 1), 3, 4)), "not drawn"));
  BOOST_TEST(
    contains(season.refusal_of(with_penalties(result_of(1, 1, 1), 4, 4)), "cannot end level"));
  season.take(draw);
  BOOST_TEST(places(season) == "1 birch 2, 2 ash 1, 3= cedar 0, 3= elm 0");
  BOOST_TEST(season.table().rows(0).shootouts_won() == 1U);
  play_home_wins(season, 2);
  BOOST_TEST_REQUIRE(season.completed.size() == 1U);
  BOOST_TEST(season.completed[0].table(0).team() == "birch");
  BOOST_TEST(forecast_of(season.list()).outlook.teams[1].expected_points == 8.0);
}

// -- deciders -------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_decider_overrules_tie_breaks_but_not_points) {
  const std::vector<league::result> results{{0, 3, 5, 0}, {1, 3, 3, 0}, {2, 3, 1, 0}};
  league::rules by;
  by.tie_breaks = {tie_break::goal_difference};
  by.arranged_deciders = {{2, 1}};
  BOOST_TEST(ranked(4, results, by) == "a3 c3 b3 d0");
  by.arranged_deciders = {{3, 0}};
  BOOST_TEST(ranked(4, results, by) == "a3 b3 c3 d0");
}

BOOST_AUTO_TEST_CASE(three_tied_teams_stay_tied_until_each_has_played_a_decider) {
  const std::vector<league::result> results{{0, 3, 1, 0}, {1, 3, 1, 0}, {2, 3, 1, 0}};
  league::rules by;
  by.arranged_deciders = {{1, 0}};
  BOOST_TEST(ranked(4, results, by) == "b3 = a3 = c3 d0");
  by.arranged_deciders = {{1, 0}, {2, 1}};
  BOOST_TEST(ranked(4, results, by) == "c3 b3 a3 d0");
  by.arranged_deciders = {{1, 0}, {1, 2}};
  BOOST_TEST(ranked(4, results, by) == "b3 a3 = c3 d0");
  by.arranged_deciders = {{1, 0}, {2, 1}, {0, 2}};
  BOOST_TEST(ranked(4, results, by) == "a3 = b3 = c3 d0");
}

BOOST_AUTO_TEST_CASE(a_title_decider_corrects_the_end_and_counts_for_nothing_else) {
  auto list = four_teams();
  list.mutable_rules()->set_promoted(1);
  played_season season{list};
  BOOST_TEST(places(season) == "1 ash 0, 1 birch 0, 1 cedar 0, 1 elm 0");
  play_to_a_tie(season);
  const std::string tied = "1= ash 7, 1= birch 7, 3 cedar 3, 4 elm 0";
  BOOST_TEST(places(season) == tied);
  const auto undecided = forecast_of(season.list());
  BOOST_TEST((title_chance(undecided, 0).proved == forecast::certainty::open));
  BOOST_TEST(std::abs(title_chance(undecided, 1).probability - 0.5) < 0.1);
  const auto statistics = shown(season.stats.answer<LeagueStats>(StatsGet{}));

  const auto decider = add_decider(season, "ash", "birch");
  BOOST_TEST(season.list().complete());
  BOOST_TEST(contains(season.refusal_of(result_of(decider, 2, 2)), "needs a winner"));
  season.take(with_scorer(result_of(decider, 1, 3), "birch", "Kim"));
  BOOST_TEST(places(season) == "1 birch 7, 2 ash 7, 3 cedar 3, 4 elm 0");
  BOOST_TEST(season.rows()[0] == "1 birch 3 2 1 0 3-1 7");
  BOOST_TEST(season.table().complete());
  BOOST_TEST(shown(season.stats.answer<LeagueStats>(StatsGet{})) == statistics);
  BOOST_TEST_REQUIRE(season.completed.size() == 2U);
  BOOST_TEST(season.completed[1].promoted(0) == "birch");
  BOOST_TEST(season.completed[1].correction() == 1U);
  const auto settled = forecast_of(season.list());
  BOOST_TEST(settled.played == 6U);
  BOOST_TEST((title_chance(settled, 1).proved == forecast::certainty::certain));
  const auto rounds = server::positions_json(season.list());
  BOOST_TEST(rounds["rounds"].size() == 3U);
  BOOST_TEST(rounds["teams"][1]["team"] == "ash");
  BOOST_TEST(rounds["teams"][1]["places"] == nlohmann::json::array({2, 1, 2}));

  season.take(with_penalties(result_of<ResultCorrect>(decider, 2, 2), 5, 4));
  BOOST_TEST(places(season) == "1 ash 7, 2 birch 7, 3 cedar 3, 4 elm 0");
  BOOST_TEST(season.completed.back().promoted(0) == "ash");
  DecisionUndo undo;
  undo.set_number(decider);
  season.take(undo);
  BOOST_TEST(season.completed.back().promoted(0) == "birch");
  ResultWithdraw withdraw;
  withdraw.set_number(decider);
  season.take(withdraw);
  BOOST_TEST(places(season) == tied);
  BOOST_TEST(season.list().complete());
}

BOOST_AUTO_TEST_CASE(a_decider_redraws_play_offs_that_have_no_result) {
  auto list = four_teams();
  list.mutable_rules()->set_promoted(1);
  list.mutable_rules()->set_play_offs(2);
  played_season season{list};
  play_to_a_tie(season);
  BOOST_TEST(season.fixture(7).home() == "birch");
  const auto decider = add_decider(season, "ash", "birch");
  season.take(result_of(decider, 0, 1));
  BOOST_TEST(season.fixture(7).home() == "ash");
  BOOST_TEST(season.fixture(7).away() == "cedar");
  season.take(result_of(7, 0, 2));
  BOOST_TEST_REQUIRE(season.completed.size() == 1U);
  const auto& promoted = season.completed[0].promoted();
  BOOST_TEST((lines{promoted.begin(), promoted.end()} == lines{"birch", "cedar"}));
  BOOST_TEST(contains(season.refusal_of(result_of<ResultCorrect>(decider, 1, 0)), "play-offs"));
}

// -- splits ---------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_split_is_the_same_whether_it_is_set_up_before_or_after_the_last_match) {
  for (const auto is_afterwards : {false, true}) {
    played_season season{four_teams()};
    auto update = split_in_halves(true);
    update.mutable_rules()->mutable_split()->add_closed()->set_start("2022-10-02");
    play_home_wins(season, 1, is_afterwards ? 6 : 5);
    season.take(update);
    play_home_wins(season, 6);
    BOOST_TEST(places(season) == "1 ash 5, 2 birch 3, 3 cedar 2, 4 elm 0");
    BOOST_TEST(!season.table().complete());
    BOOST_TEST(!season.list().complete());
    const auto first = season.table().rows(0);
    BOOST_TEST(first.halved() == 4U);
    BOOST_TEST(first.deducted() == 0U);
    BOOST_TEST(first.adjustments().empty());
    BOOST_TEST_REQUIRE(season.list().fixtures_size() == 10);
    BOOST_TEST(season.fixture(7).date() == "2022-09-25");
    BOOST_TEST(season.fixture(8).date() == "2022-10-09");
    BOOST_TEST(season.fixture(10).time() == "10:30");
    play_home_wins(season, 7, 10);
    BOOST_TEST(season.completed.size() == (is_afterwards ? 2U : 1U));
    BOOST_TEST(season.completed.back().table(0).points() == 8);
    const auto by_round = server::positions_json(season.list())["teams"][0]["points"];
    BOOST_TEST(by_round[2] == 9);
    BOOST_TEST(by_round.back() == 8);
  }
}

BOOST_AUTO_TEST_CASE(a_split_rounds_down_by_default_and_waits_for_its_start) {
  played_season season{four_teams()};
  auto update = split_in_halves(false);
  update.mutable_rules()->mutable_split()->set_start("2022-11-01");
  season.take(update);
  season.take(adjustment("birch", -1));
  play_home_wins(season);
  BOOST_TEST(places(season) == "1 ash 4, 2 birch 2, 3 cedar 1, 4 elm 0");
  const auto second = season.table().rows(1);
  BOOST_TEST(second.deducted() == 1U);
  BOOST_TEST_REQUIRE(second.adjustments_size() == 1);
  BOOST_TEST(second.adjustments(0).reason() == "accounts");
  BOOST_TEST(season.fixture(7).date() == "2022-11-06");
}

BOOST_AUTO_TEST_CASE(halving_that_an_earlier_release_stored_is_not_shown_as_a_deduction) {
  played_season season{four_teams()};
  play_home_wins(season, 1, 1);
  auto& old = *season.stats.edit().mutable_rules()->add_adjustments();
  old.set_team("ash");
  old.set_points(-2);
  old.set_reason(std::string{actors::old_halving_reason});
  BOOST_TEST(season.table().rows(0).halved() == 2U);
  BOOST_TEST(season.table().rows(0).deducted() == 0U);
}

// -- forecasts ------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_forecast_proves_nothing_that_a_bonus_or_a_split_can_change) {
  forecast::season_state season;
  season.teams = 3;
  season.results = {{0, 2, 2, 1}, {2, 0, 1, 2}};
  season.open = {{1, 2}};
  BOOST_TEST(forecast::possible_places(season)[0].worst == 0U);
  auto with_bonus = season;
  with_bonus.by.points.bonuses = {{league::bonus_kind::goals_scored, 3, 4}};
  BOOST_TEST(forecast::possible_places(with_bonus)[0].worst > 0U);
  season.by.splits_later = true;
  BOOST_TEST(forecast::possible_places(season)[0].worst == 2U);
}

BOOST_AUTO_TEST_CASE(a_forecast_plays_shoot_outs) {
  auto list = season_of(4);
  list.set_start("2022-08-06");
  list.set_end("2022-12-17");
  auto& points = *list.mutable_rules()->mutable_points();
  points.set_win(3);
  points.set_draw(1);
  points.set_shootout_win(2);
  points.set_shootout_loss(1);
  played_season season{list};
  for (uint32_t number = 1; number <= 8; ++number)
    season.take(with_penalties(result_of(number, 0, 0), 4, 3));
  // With these rules every match hands out exactly three points.
  auto sum = 0.0;
  for (const auto found = forecast_of(season.list()); const auto& team : found.outlook.teams)
    sum += team.expected_points;
  BOOST_TEST(sum == 36.0, boost::test_tools::tolerance(1e-9));
}
