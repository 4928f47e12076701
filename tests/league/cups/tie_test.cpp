// Who wins a knock-out tie, and promotion play-offs as a bracket.
#include <boost/test/unit_test.hpp>

#include "league/cups/playing.hpp"
#include "league/cups/tie.hpp"

#include <string>
#include <vector>

using namespace touchline::cups;
using touchline::league::award;
using touchline::league::shoot_out_winner;

namespace {

constexpr tie_rules one_match{};
constexpr tie_rules with_replay{.format = tie_format::replay};
constexpr tie_rules two_legs{.format = tie_format::two_legs};
constexpr tie_rules with_away_goals{.format = tie_format::two_legs, .away_goals = true};

match_result on_penalties(int home, int away, shoot_out_winner winner) {
  return {home, away, award::by_goals, winner};
}

/// The first team is at home first, and the ground alternates.
tie_verdict judged(const tie_rules& rules, const std::vector<std::optional<match_result>>& played) {
  std::vector<tie_leg> legs;
  legs.reserve(played.size());
  for (const auto& result : played)
    legs.push_back({legs.size() % 2 == 0, result});
  return judge_tie(rules, legs);
}

bool is_won(const tie_verdict& verdict, bool by_first, tie_decision how) {
  return verdict.first_wins == by_first && verdict.second_wins != by_first
         && verdict.decision == how && verdict.problem == tie_problem::none;
}

/// Plays play-offs with these results in order, and lists their matches by table position.
std::string play_offs_with(size_t teams, const std::vector<match_result>& results) {
  cup_state cup{*play_off_format(teams)};
  std::string played;
  size_t next = 0;
  const auto play = [&](const cup_match& x) {
    played.append(std::to_string(x.home + 1)).append("v").append(std::to_string(x.away + 1));
    played += ' ';
    return results.at(next++);
  };
  const auto end = play_to_the_end(cup, {play, [](const cup_match&) { return false; }}, 0);
  BOOST_TEST(next == play_off_matches(teams));
  return played + "won by " + std::to_string(end.winner + 1);
}

} // namespace

BOOST_AUTO_TEST_CASE(a_level_match_needs_a_shoot_out_and_no_other_may_have_one) {
  BOOST_TEST(is_won(judged(one_match, {match_result{2, 1}}), true, tie_decision::goals));
  BOOST_CHECK(judged(one_match, {match_result{1, 1}}).problem == tie_problem::needs_shoot_out);
  BOOST_TEST(is_won(judged(one_match, {on_penalties(1, 1, shoot_out_winner::away)}), false,
                    tie_decision::penalties));
  BOOST_CHECK(judged(one_match, {on_penalties(2, 1, shoot_out_winner::away)}).problem
              == tie_problem::shoot_out_not_needed);
}

BOOST_AUTO_TEST_CASE(a_drawn_match_is_replayed_as_often_as_the_rules_allow) {
  BOOST_TEST(judged(with_replay, {match_result{3, 0}}).legs == 1U);
  BOOST_TEST(judged(with_replay, {match_result{1, 1}}).legs == 2U);
  BOOST_TEST(is_won(judged(with_replay, {match_result{1, 1}, match_result{1, 0}}), false,
                    tie_decision::goals));
  BOOST_CHECK(judged(with_replay, {match_result{1, 1}, match_result{0, 0}}).problem
              == tie_problem::needs_shoot_out);
  BOOST_CHECK(judged(with_replay, {on_penalties(1, 1, shoot_out_winner::home)}).problem
              == tie_problem::shoot_out_too_early);
  const tie_rules twice{.format = tie_format::replay, .replays = 2};
  BOOST_TEST(judged(twice, {match_result{1, 1}, match_result{0, 0}}).legs == 3U);
}

BOOST_AUTO_TEST_CASE(away_goals_count_only_if_the_rules_say_so) {
  // Tottenham 1-0 Manchester City and Manchester City 4-3 Tottenham, in 2019.
  const std::vector<std::optional<match_result>> played{match_result{1, 0}, match_result{4, 3}};
  BOOST_TEST(is_won(judged(with_away_goals, played), true, tie_decision::away_goals));
  BOOST_TEST(judged(with_away_goals, played).first_goals == 4);
  BOOST_CHECK(judged(two_legs, played).problem == tie_problem::needs_shoot_out);
  BOOST_TEST(is_won(
    judged(with_away_goals, {match_result{1, 0}, on_penalties(1, 0, shoot_out_winner::home)}),
    false, tie_decision::penalties));
}

BOOST_AUTO_TEST_CASE(a_second_leg_needs_the_first_unless_that_is_void) {
  BOOST_CHECK(judged(two_legs, {std::nullopt, match_result{1, 0}}).problem
              == tie_problem::first_leg_missing);
  std::vector<tie_leg> legs{{true, std::nullopt, true}, {false, match_result{1, 0}}};
  BOOST_TEST(is_won(judge_tie(two_legs, legs), false, tie_decision::goals));
  legs[1] = {false, std::nullopt, true};
  BOOST_CHECK(judge_tie(two_legs, legs).problem == tie_problem::cannot_be_void);
}

BOOST_AUTO_TEST_CASE(an_award_decides_the_whole_tie_whatever_the_goals) {
  const auto overturned = judged(two_legs, {match_result{5, 0, award::away}});
  BOOST_TEST(is_won(overturned, false, tie_decision::award));
  BOOST_TEST(overturned.legs == 1U);
  const auto both_out = judged(one_match, {match_result{0, 0, award::nobody}});
  BOOST_CHECK(both_out.decision == tie_decision::award);
  BOOST_TEST((!both_out.first_wins && !both_out.second_wins));
}

BOOST_AUTO_TEST_CASE(play_offs_end_as_the_championships_did_in_2023) {
  // Luton, Middlesbrough, Coventry and Sunderland, in table order.
  BOOST_TEST(
    play_offs_with(4, {{2, 1}, {0, 0}, {2, 0}, {0, 1}, on_penalties(1, 1, shoot_out_winner::home)})
    == "4v1 3v2 1v4 2v3 1v3 won by 1");
}

BOOST_AUTO_TEST_CASE(play_offs_pair_the_best_team_left_with_the_worst) {
  BOOST_TEST(play_offs_with(2, {{0, 1}}) == "1v2 won by 2");
  BOOST_TEST(play_offs_with(8, {{0, 0},
                                {0, 1},
                                {0, 1},
                                {0, 0},
                                {0, 3},
                                {1, 0},
                                {0, 3},
                                {0, 3},
                                {1, 0},
                                {0, 0},
                                {0, 0},
                                {0, 2},
                                {3, 2}})
             == "8v1 7v2 6v3 5v4 1v8 2v7 3v6 4v5 8v2 6v5 2v8 5v6 6v8 won by 6");
  for (const size_t teams : {0U, 1U, 3U, 6U, 16U})
    BOOST_TEST(!play_off_format(teams).has_value());
}
