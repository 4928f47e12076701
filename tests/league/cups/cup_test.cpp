// A cup in the fixture manager: draws, results, and what goes wrong.
#include <boost/test/unit_test.hpp>

#include "actors/league/stats_manager/stats_manager.hpp"
#include "tests/support/actors/lone_context.hpp"
#include "tests/support/actors/lone_cup.hpp"

#include <algorithm>
#include <string>

using namespace touchline;
using namespace touchline::testing;

namespace {

constexpr auto seeded = "format { draw: SEEDED_BRACKET } start: '2026-10-04'";

std::string score_of(const std::string& pair, int home, int away, const std::string& more = {}) {
  return "home: '" + pair.substr(0, 1) + "' away: '" + pair.substr(1) + "' score { home: "
         + std::to_string(home) + " away: " + std::to_string(away) + ' ' + more + " } ";
}

struct town_cup : lone_cup {
  void start(int count, const std::string& fields) {
    BOOST_TEST_REQUIRE(create(count, fields) == "");
  }

  template <class Message>
  void take(const std::string& fields = {}) {
    BOOST_TEST_REQUIRE(send<Message>(fields) == "");
  }

  void play(const std::string& pair, int home, int away, const std::string& more = {}) {
    take<ResultCreate>(score_of(pair, home, away, more));
  }

  /// The team that comes first in the alphabet wins each open match 1-0.
  void play_open_matches() {
    for (const auto fixtures = state.fixtures(); const auto& x : fixtures)
      if (is_open(x))
        take<ResultCreate>("number: " + std::to_string(x.number())
                           + (x.home() < x.away() ? " score { home: 1 }" : " score { away: 1 }"));
  }
};

bool contains(const std::string& text, const std::string& part) {
  BOOST_TEST_INFO(text);
  return text.find(part) != std::string::npos;
}

} // namespace

BOOST_FIXTURE_TEST_CASE(nineteen_teams_are_drawn_round_by_round_to_a_winner, town_cup) {
  start(19, "format { preliminary_round: true } start: '2026-09-20' end: '2027-05-09'");
  BOOST_TEST(state.fixtures().empty());
  std::string rounds;
  for (const auto drawn = cup(); const auto& x : drawn.stages())
    rounds
      += x.name() + ' ' + drawn.format().rounds(static_cast<int>(x.stage()) - 1).dates(0) + ';';
  BOOST_TEST(rounds
             == "Preliminary round 2026-09-20;Round 1 2026-11-15;Quarter-finals 2027-01-10;"
                "Semi-finals 2027-03-07;Final 2027-05-09;");
  take<CupDraw>();
  BOOST_TEST(reply().text() == "Preliminary round has been drawn: 3 ties and 13 byes.");
  for (int round = 0; round < 3; ++round) {
    play_open_matches();
    take<CupDraw>();
  }
  play_open_matches();
  BOOST_TEST(send<CupDraw>() == "conflict: No round of Town Cup is ready for a draw.");
  BOOST_TEST(!state.completed());
  play_open_matches();
  BOOST_TEST(sent<InfoSeasonCompleted>(last).empty());
  BOOST_TEST(cup().winner() == "a");
  BOOST_TEST(state.completed());
  BOOST_TEST(state.fixtures_size() == 18);
}

BOOST_FIXTURE_TEST_CASE(a_preview_gives_the_seed_that_repeats_its_draw, town_cup) {
  start(16, "");
  take<CupDraw>("preview: true");
  BOOST_TEST((last.events.empty() && last.messages.empty()));
  const auto previewed = reply().stages(0);
  take<CupDraw>("seed: " + std::to_string(previewed.seed()));
  BOOST_TEST(shown(cup().stages(0)) == shown(previewed));
}

BOOST_FIXTURE_TEST_CASE(a_round_can_be_drawn_from_a_hat_while_a_tie_is_undecided, town_cup) {
  start(5, "");
  BOOST_TEST(send<CupDraw>("ties { home: 'a' away: 'b' } ties { home: 'c' away: 'd' }")
             == "invalid-argument: Quarter-finals has 1 tie, but this draw has 2. Teams that you "
                "leave out have byes.");
  take<CupDraw>("ties { home: 'e' away: 'b' }");
  BOOST_TEST(contains(send<CupDraw>("ties { home: 'b' away: 'a' } ties { home: 'c' away: 'e' }"),
                      "E, or the winner of their tie, are in the draw twice"));
  take<CupDraw>("ties { home: 'b' away: 'a' } ties { home: 'c' away: 'd' }");
  BOOST_TEST(cup().stages(1).ties(0).home().name() == "E or B");
  BOOST_TEST(matches() == "e-b, c-d");
  play("eb", 1, 0);
  BOOST_TEST(matches() == "e-b 1-0, c-d, e-a");
  BOOST_TEST(state.fixtures(0).date() == "2027-01-01");
}

BOOST_FIXTURE_TEST_CASE(bad_results_are_refused, town_cup) {
  start(4, seeded);
  BOOST_TEST(send<ResultCreate>(score_of("ad", 1, 1))
             == "invalid-argument: A v D: 1-1 leaves the tie level. Enter the result of the "
                "penalty shoot-out.");
  BOOST_TEST(
    contains(send<ResultCreate>(score_of("ad", 2, 1, "shootout_home: 4")), "2-1 decides the tie"));
  BOOST_TEST(contains(send<ResultCreate>(score_of("ad", 1, 1, "shootout_home: 4 shootout_away: 4")),
                      "cannot end level"));
  BOOST_TEST(
    contains(send<ResultCreate>(score_of("ad", 2, 1, "extra_time: true")), "no extra time"));
  BOOST_TEST(contains(send<ResultCreate>("number: 1 abandoned: ANNULLED"), "needs a winner"));
  BOOST_TEST(
    contains(send<FixturesChange>("matches { number: 1 make_void: true }"), "needs a winner"));
  BOOST_TEST(matches() == "a-d, b-c");
}

BOOST_FIXTURE_TEST_CASE(bad_formats_are_refused, town_cup) {
  BOOST_TEST(contains(create(1), "A cup needs 2 to 256 teams, but this one has 1."));
  BOOST_TEST(contains(create(257), "but this one has 257."));
  for (const auto& [fields, error] : std::initializer_list<std::pair<const char*, const char*>>{
         {"format { rounds { ties: 5 } }", "too few for 5 ties"},
         {"format { rounds { groups { count: 5 advance: 1 } } }", "cannot form 5 groups"},
         {"format { rounds { groups { count: 2 advance: 5 } } }", "has 4 teams"},
         {"format { rounds { groups { count: 4000000000 advance: 1 } } }", "cannot form"},
         {"format { rounds {} rounds {} rounds {} rounds {} }", "Round 4 would have fewer"},
         {"format { rounds {} rounds { entrants: 'x' } }", "no team \"x\""},
         {"format { rounds { entrants: 'a' } rounds { entrants: 'a' } }", "listed twice"},
         {"format { rules { away_goals: true } }", "two legs"},
         {"format { rounds { dates: '2026-02-30' } }", "2026-02-30"},
         {"format { tournament { date: '2026-06-06' time: '23:00' match_minutes: 30 } }",
          "midnight"},
         {"start: '2026-10-04' end: '2026-10-05'", "needs 3 matchdays"},
         {"rules { relegated: 2 }", "only to a division"}})
    BOOST_TEST(contains(create(8, fields), error), fields);
  BOOST_TEST(contains(create(3, "format { third_place: true }"), "two losing semi-finalists"));
  BOOST_TEST(state.teams().empty());
  start(256, "");
  BOOST_TEST(contains(create(8), "already-exists"));
}

BOOST_FIXTURE_TEST_CASE(a_cup_refuses_what_only_a_division_can_do, town_cup) {
  start(4, seeded);
  for (const auto& refused :
       {send<FixtureAdd>("home: 'a' away: 'b'"), send<FixtureRemove>("number: 1"),
        send<SeasonClose>("how: WITHOUT_RESULT"), send<SeasonNext>(), send<SeasonReopen>(),
        send<TeamMerge>("team: 'a' duplicate: 'b'"), send<FixtureListGenerate>(teams(4))})
    BOOST_TEST(contains(refused, "because Town Cup is a cup"));
  take<SeasonUpdate>("league_name: 'Shield' rules { time_zone: 'Europe/Berlin' }");
  BOOST_TEST(cup().league_name() == "Shield");
  take<SeasonRemove>();
  BOOST_TEST(contains(send<CupGet>(), "not-found"));
}

BOOST_FIXTURE_TEST_CASE(a_drawn_match_gets_a_replay_at_the_other_ground, town_cup) {
  start(4, "format { draw: SEEDED_BRACKET rules { format: REPLAY extra_time: true } }");
  play("ad", 1, 1);
  BOOST_TEST(matches() == "a-d 1-1, b-c, d-a");
  BOOST_TEST(state.fixtures(2).round() == "Semi-finals, replay");
  take<ResultCorrect>(score_of("ad", 2, 1));
  BOOST_TEST(matches() == "a-d 2-1, b-c");
  take<DecisionUndo>("number: 1");
  play("da", 2, 2, "extra_time: true shootout_home: 5 shootout_away: 4");
  BOOST_TEST(cup().stages(0).ties(0).winner() == "d");
  BOOST_TEST(cup().stages(0).ties(0).decided() == CupTie::ON_PENALTIES);
  BOOST_TEST(state.fixtures_size() == 3);
}

BOOST_FIXTURE_TEST_CASE(a_walkover_in_a_first_leg_cancels_the_second, town_cup) {
  start(4, "format { draw: SEEDED_BRACKET rules { format: TWO_LEGS away_goals: true } }");
  play("da", 0, 0, "award: TO_AWAY");
  BOOST_TEST(contains(send<ResultCreate>(score_of("bc", 1, 0)), "only while the first leg"));
  play("cb", 1, 0);
  play("bc", 2, 1);
  BOOST_TEST(matches() == "d-a 0-0 (away walkover), c-b 1-0, b-c 2-1, a-c");
  BOOST_TEST(shown(cup().stages(0).ties(1).aggregate()) == "home: 2 away: 2");
}

BOOST_FIXTURE_TEST_CASE(an_overturned_result_replaces_a_team_in_the_next_round, town_cup) {
  start(4, seeded);
  play_open_matches();
  take<FixtureUpdate>("number: 3 date: '2026-12-06' time: '14:00'");
  const auto overturned = score_of("bc", 1, 0, "award: TO_AWAY");
  BOOST_TEST(send<ResultCorrect>(overturned)
             == "conflict: This affects later matches. A v B (Final) is cancelled. A v C (Final) "
                "is to be played. Confirm to go ahead (confirm=true).");
  take<ResultCorrect>(overturned + "confirm: true");
  BOOST_TEST(matches() == "a-d 1-0, b-c 1-0 (away walkover), a-c");
  BOOST_TEST(state.fixtures(3).date() + state.fixtures(3).time() == "2026-12-0614:00");
}

BOOST_FIXTURE_TEST_CASE(undoing_an_overturned_result_brings_back_every_later_result, town_cup) {
  start(8, seeded);
  for (int round = 0; round < 3; ++round)
    play_open_matches();
  const auto before = matches();
  const auto overturned = score_of("ah", 1, 0, "award: TO_AWAY");
  BOOST_TEST(contains(send<ResultCorrect>(overturned),
                      "A v D (Semi-finals) is cancelled, and its result 1-0 is annulled. A v B "
                      "(Final) is cancelled, and its result 1-0 is annulled."));
  take<ResultCorrect>(overturned + "confirm: true");
  BOOST_TEST((cup().winner().empty() && !state.completed()));
  BOOST_TEST(matches().ends_with(", h-d"));
  BOOST_TEST(state.fixtures(7).date() == "");
  BOOST_TEST(
    contains(send<FixtureUpdate>("number: 7 date: '2027-01-10'"), "was cancelled because"));
  take<DecisionUndo>("number: 1 confirm: true");
  BOOST_TEST(sent<InfoFixtureCompleted>(last).size() == 3U);
  BOOST_TEST(matches() == before);
  BOOST_TEST((cup().winner() == "a" && state.completed()));
}

BOOST_FIXTURE_TEST_CASE(an_annulled_result_does_not_return_if_the_rules_no_longer_allow_it,
                        town_cup) {
  start(4, seeded);
  play_open_matches();
  play("ab", 1, 1, "shootout_home: 4 shootout_away: 2");
  take<ResultWithdraw>("number: 1 confirm: true");
  take<CupRoundUpdate>("stage: 2 mask: 'rules' round { rules { format: REPLAY } }");
  play("ad", 1, 0);
  BOOST_TEST(matches() == "a-d 1-0, b-c 1-0, a-b");
}

BOOST_FIXTURE_TEST_CASE(a_team_that_withdraws_loses_its_next_tie_by_walkover, town_cup) {
  start(4, seeded);
  play("ad", 3, 0);
  take<TeamWithdraw>("team: 'b' preview: true");
  BOOST_TEST(reply<Changes>().text()
             == "B withdraw from the cup. B v C (Semi-finals) is recorded as 0-0 (away walkover). "
                "A v C (Final) is to be played.");
  BOOST_TEST(matches() == "a-d 3-0, b-c");
  take<TeamWithdraw>("team: 'a' results_stand: false");
  play("bc", 1, 0);
  BOOST_TEST(matches() == "a-d 3-0, b-c 1-0, a-b 0-0 (away walkover)");
  BOOST_TEST(cup().winner() == "b");
  BOOST_TEST(contains(send<ResultWithdraw>("number: 3"), "Undo that withdrawal instead"));
  take<DecisionUndo>("team: 'a'");
  BOOST_TEST(matches() == "a-d 3-0, b-c 1-0, a-b");
}

BOOST_FIXTURE_TEST_CASE(a_tie_that_both_teams_lose_gives_their_opponent_a_free_pass, town_cup) {
  start(8, "");
  take<CupDraw>("ties { home: 'a' away: 'b' } ties { home: 'c' away: 'd' } "
                "ties { home: 'e' away: 'f' } ties { home: 'g' away: 'h' }");
  play("ab", 0, 0, "award: TO_NOBODY");
  play_open_matches();
  take<CupDraw>("ties { home: 'c' away: 'e' }");
  play("ce", 0, 1);
  BOOST_TEST(cup().stages(1).ties(0).decided() + cup().stages(1).ties(1).decided()
             == CupTie::UNOPPOSED + CupTie::ON_GOALS);
  play_open_matches();
  BOOST_TEST(cup().winner() + cup().runner_up() == "eg");
}

BOOST_FIXTURE_TEST_CASE(a_draw_can_be_cancelled_until_it_has_a_result, town_cup) {
  start(8, "");
  take<CupDraw>("seed: 1");
  take<CupDraw>("seed: 1");
  BOOST_TEST(send<CupCancelDraw>("stage: 1") == "conflict: Cancel the draw for Semi-finals first.");
  take<CupCancelDraw>("stage: 2");
  BOOST_TEST(contains(send<CupCancelDraw>("stage: 1 revision: 1"), "conflict"));
  take<CupCancelDraw>("stage: 1");
  BOOST_TEST(matches() == "");
  take<CupDraw>("seed: 2");
  play_open_matches();
  BOOST_TEST(contains(send<CupCancelDraw>("stage: 1"), "Quarter-finals has results"));
}

BOOST_FIXTURE_TEST_CASE(teams_can_change_until_their_round_is_drawn, town_cup) {
  start(8, "start: '2026-10-04'");
  take<CupUpdate>(teams(9));
  BOOST_TEST(sent<InfoFixtureListGenerated>(last).size() == 1U);
  BOOST_TEST(cup().stages_size() == 4);
  BOOST_TEST(cup().format().rounds(3).dates(0) == "2026-10-18");
  take<CupUpdate>(teams(7));
  BOOST_TEST(cup().teams_size() == 7);
  take<CupDraw>();
  BOOST_TEST(contains(send<CupUpdate>(teams(8)), "has already been drawn"));
  take<CupUpdate>(teams(8) + "format { rounds { ties: 3 } rounds { entrants: 'h' } }");
  BOOST_TEST(cup().stages(1).teams_size() == 5);
}

BOOST_FIXTURE_TEST_CASE(matches_follow_their_round_unless_they_were_rearranged, town_cup) {
  start(4, seeded);
  take<FixtureUpdate>("number: 2 date: '2026-10-07'");
  take<CupRoundUpdate>("stage: 1 round { dates: '2026-10-06' time: '19:45' ground: 'Park' } "
                       "mask: ['dates', 'time', 'ground']");
  BOOST_TEST(state.fixtures(0).date() + state.fixtures(0).time() == "2026-10-0619:45");
  BOOST_TEST(state.fixtures(1).date() + state.fixtures(1).ground() == "2026-10-07Park");
}

BOOST_FIXTURE_TEST_CASE(groups_fill_the_bracket_and_the_league_can_order_level_teams, town_cup) {
  start(6, "format { draw: DRAWN_BRACKET third_place: true rounds { groups { count: 2 advance: 1 } "
           "} } start: '2026-10-04'");
  lone_context<actors::stats_manager> stats;
  for (const auto& x : sent<InfoFixtureListGenerated>(last))
    stats.take(x);
  take<CupDraw>("groups { name: 'Red' teams: ['a', 'b', 'c'] } groups { teams: ['d', 'e', 'f'] }");
  BOOST_TEST(cup().stages(1).ties(0).home().name() == "Winner, Red");
  for (const auto fixtures = state.fixtures(); const auto& x : fixtures)
    if (x.group() == 1)
      play(x.home() + x.away(), 0, 0);
  play_open_matches();
  BOOST_TEST(cup().stages(0).groups(0).table(1).decided_by() == "drawing of lots");
  const auto last_team = cup().stages(0).groups(0).table(2).team();
  const auto order = "stage: 1 mask: 'order' round { order: ['" + last_team + "', '"
                     + cup().stages(0).groups(0).table(0).team() + "'] } ";
  BOOST_TEST(contains(send<CupRoundUpdate>(order), "This affects later matches"));
  take<CupRoundUpdate>(order + "confirm: true");
  stats.take(sent<CupTablesUpdate>(last).at(0));
  const auto table = stats.answer<LeagueTable>(LeagueTableGet{});
  BOOST_TEST(table.rows(0).team() == last_team);
  BOOST_TEST(table.rows(3).group() + table.rows(3).team() == "Group Bd");
  BOOST_TEST(table.complete());
  play_open_matches();
  BOOST_TEST((cup().winner() == last_team && cup().runner_up() == "d" && cup().complete()));
}

BOOST_FIXTURE_TEST_CASE(a_team_that_withdraws_from_a_group_does_not_qualify, town_cup) {
  start(4, "format { draw: SEEDED_BRACKET rounds { groups { count: 1 advance: 2 } } }");
  take<TeamWithdraw>("team: 'a' results_stand: false");
  play_open_matches();
  BOOST_TEST(cup().stages(0).groups(0).table_size() == 3);
  BOOST_TEST(matches().ends_with(", b-c"));
}

BOOST_FIXTURE_TEST_CASE(a_tournament_plans_every_match_before_its_teams_are_known, town_cup) {
  start(4, "format { draw: SEEDED_BRACKET third_place: true tournament { date: '2027-06-05' time: "
           "'09:30' match_minutes: 12 changeover_minutes: 3 rest_minutes: 10 pitches: ['North', "
           "'South'] } }");
  BOOST_TEST(state.fixtures(1).time() + state.fixtures(1).pitch() == "09:30South");
  const auto planned = cup().stages(1).ties(0).matches(0);
  BOOST_TEST(planned.time() + planned.pitch() == "10:00South");
  play_open_matches();
  BOOST_TEST(state.fixtures(2).time() + state.fixtures(2).pitch() == "10:00South");
}

BOOST_FIXTURE_TEST_CASE(statistics_hold_256_teams, town_cup) {
  start(256, seeded);
  lone_context<actors::stats_manager> stats;
  for (const auto& x : sent<InfoFixtureListGenerated>(last))
    stats.take(x);
  take<ResultCreate>("number: 1 score { away: 2 }");
  LeagueTableUpdateStats counted;
  *counted.mutable_fixture() = sent<InfoFixtureCompleted>(last).at(0).fixture();
  stats.take(counted);
  BOOST_TEST(stats.answer<LeagueStats>(StatsGet{}).teams(255).away().won() == 1U);
  BOOST_TEST(stats.answer<LeagueTable>(LeagueTableGet{}).rows().empty());
}
