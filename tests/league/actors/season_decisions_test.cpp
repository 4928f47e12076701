// What a league decides about a season besides its matches: after its end, by mistake, about its
// rules, its teams and its clubs' requests.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/actors/played_season.hpp"

#include <algorithm>
#include <functional>

using namespace touchline;
using namespace touchline::testing;
using boost::test_tools::per_element;

namespace {

/// Every match 1-0 for the hosts but these.
void play_all(played_season& league, const std::map<uint32_t, std::pair<uint32_t, uint32_t>>& but) {
  for (auto list = league.list(); auto& x : list.fixtures())
    if (!x.has_score() && x.state() != VOID) {
      auto at = but.find(x.number());
      league.take(at == but.end() ? result_of(x.number(), 1, 0)
                                  : result_of(x.number(), at->second.first, at->second.second));
    }
}

DecisionUndo undo_of(uint32_t number, const std::string& team = {}) {
  DecisionUndo result;
  result.set_number(number);
  result.set_team(team);
  return result;
}

/// Those of one type that went to nobody in the season.
template <class Message>
std::vector<Message> other(const played_season& league) {
  std::vector<Message> result;
  for (auto& x : league.others)
    if (x.number == number_of<Message>)
      result.push_back(static_cast<const Message&>(*x.body));
  return result;
}

std::vector<std::string> order_of(const InfoSeasonCompleted& x) {
  std::vector<std::string> result;
  for (auto& row : x.table())
    result.push_back(row.team());
  return result;
}

/// ash 12 points, birch 6, cedar 0; the last one goes down.
played_season finished_season() {
  auto list = three_teams();
  list.mutable_rules()->set_relegated(1);
  played_season league{list};
  play_all(league, {{3, {0, 1}}, {5, {0, 1}}, {6, {0, 1}}});
  BOOST_TEST_REQUIRE(league.completed.size() == 1u);
  return league;
}

/// What the sponsor manager says when a season is over.
SponsorDistribute distribution_of(const InfoSeasonCompleted& x) {
  SponsorDistribute result;
  result.set_league(x.league());
  result.set_season(x.season());
  for (auto& row : x.table())
    result.add_teams(row.team());
  *result.mutable_relegated() = x.relegated();
  result.set_correction(x.correction());
  return result;
}

} // namespace

// -- after the end --------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_decision_after_the_end_puts_the_end_right) {
  auto league = finished_season();
  league.take(distribution_of(league.completed[0]));
  BOOST_TEST(other<TeamRelegate>(league).back().team() == "cedar");
  league.take(adjustment("ash", -10));
  BOOST_TEST(league.rows().front().starts_with("1 birch"));
  BOOST_TEST_REQUIRE(league.completed.size() == 2u);
  BOOST_TEST(league.completed[1].correction() == 1u);
  BOOST_TEST(order_of(league.completed[1]) == (lines{"birch", "ash", "cedar"}), per_element());
  league.take(adjustment("birch", -10));
  BOOST_TEST(order_of(league.completed[2]) == (lines{"ash", "cedar", "birch"}), per_element());
  auto moves = league.others.size();
  league.take(distribution_of(league.completed[2]));
  BOOST_TEST(league.others.size() == moves + 2);
  BOOST_TEST(other<TeamPromote>(league).back().team() == "cedar");
  BOOST_TEST(other<TeamPromote>(league).back().to_league() == "sunday");
  BOOST_TEST(other<TeamRelegate>(league).back().team() == "birch");
  // What comes late, or again, changes nothing any more.
  for (auto& x : league.completed)
    BOOST_TEST(league.season.changes_nothing(distribution_of(x)));
}

BOOST_AUTO_TEST_CASE(a_result_is_corrected_or_annulled_after_the_end) {
  auto league = finished_season();
  league.take(result_of<ResultCorrect>(1, 0, 0));
  BOOST_TEST(league.completed.size() == 1u, "nobody has another place");
  league.take(result_of<ResultCorrect>(2, 0, 9));
  BOOST_TEST_REQUIRE(league.completed.size() == 2u);
  BOOST_TEST(order_of(league.completed[1]).front() == "birch");
  auto annul = result_of<ResultCorrect>(1, 0, 0);
  annul.set_abandoned(ANNULLED);
  league.take(annul);
  BOOST_TEST(league.table().complete());
  BOOST_TEST(league.table().results() == 5u);
}

// The last result went to the wrong match, or a court wants a match to be replayed.
BOOST_AUTO_TEST_CASE(a_season_goes_on_when_a_match_is_open_again_after_its_end) {
  auto replay = result_of<ResultCorrect>(6, 0, 0);
  replay.set_abandoned(TO_BE_REPLAYED);
  ResultWithdraw withdraw;
  withdraw.set_number(6);
  FixtureAdd decider;
  decider.set_home("ash");
  decider.set_away("birch");
  decider.set_date("2023-05-31");
  for (const auto& open : std::vector<std::function<void(played_season&)>>{
         [&](auto& x) { x.take(replay); }, [&](auto& x) { x.take(withdraw); },
         [&](auto& x) { x.take(undo_of(6)); }, [&](auto& x) { x.take(decider); }}) {
    auto league = finished_season();
    league.take(distribution_of(league.completed[0]));
    open(league);
    BOOST_TEST(!league.table().complete());
    BOOST_TEST(other<TeamPromote>(league).back().team() == "cedar", "it is not relegated yet");
    BOOST_TEST(league.season.changes_nothing(distribution_of(league.completed[0])));
    league.take(result_of(league.list().fixtures_size() == 6 ? 6 : 7, 5, 0));
    BOOST_TEST_REQUIRE(league.completed.size() == 2u);
    BOOST_TEST(league.completed[1].correction() == 1u);
  }
}

BOOST_AUTO_TEST_CASE(an_end_that_came_too_early_is_taken_back) {
  played_season league;
  for (uint32_t number : {1U, 4U, 5U})
    league.take(result_of(number, 1, 0));
  SeasonClose close;
  close.set_how(ON_POINTS_PER_GAME);
  league.take(close);
  league.take(undo_of(0));
  BOOST_TEST(league.table().note() == "");
  BOOST_TEST(!league.table().complete());
  play_all(league, {});
  BOOST_TEST(league.completed.size() == 2u);
}

BOOST_AUTO_TEST_CASE(when_the_next_season_has_begun_everything_stands) {
  auto league = finished_season();
  InfoSeasonSucceeded next;
  next.set_next_season("2021-22");
  league.take(next);
  league.take(adjustment("ash", -1));
  next.set_next_season("2023-24");
  league.take(next);
  BOOST_TEST(
    league.refusal_of(adjustment("ash", -1))
    == "conflict: The 2023-24 season has started, so 2022-23 can no longer be changed. "
       "If no match has been played yet, undo the start of 2023-24 first (rollover.undo).");
  BOOST_TEST(league.refusal_of(SeasonReopen{})
             == "conflict: The 2023-24 season has started, so 2022-23 cannot be reopened.");
  next.clear_next_season();
  league.take(next);
  league.take(adjustment("ash", 1));
}

BOOST_AUTO_TEST_CASE(a_season_that_was_ended_is_reopened_with_its_matches) {
  played_season league;
  for (uint32_t number : {1U, 4U, 5U})
    league.take(result_of(number, 1, 0));
  SeasonClose close;
  close.set_how(AS_IT_STANDS);
  league.take(close);
  BOOST_TEST(league.completed.size() == 1u);
  auto changes = league.answer<Changes>(SeasonReopen{});
  BOOST_TEST(changes.text() == "The season has been reopened. 3 results are still to come.");
  BOOST_TEST(changes.changed() == 3u);
  BOOST_TEST(!league.table().complete());
  BOOST_TEST(league.table().note() == "");
  BOOST_TEST(league.fixture(2).state() == SCHEDULED);
  BOOST_TEST(
    league.refusal_of(SeasonReopen{})
    == "conflict: The 2022-23 season is still in progress, so it does not need reopening.");
  play_all(league, {});
  BOOST_TEST_REQUIRE(league.completed.size() == 2u);
  BOOST_TEST(league.completed[1].correction() == 1u);
}

BOOST_AUTO_TEST_CASE(
  what_was_decided_before_an_early_end_can_be_taken_back_when_the_season_goes_on) {
  played_season league;
  for (uint32_t number : {1U, 4U, 5U})
    league.take(result_of(number, 1, 0));
  league.take(result_of<ResultCorrect>(1, 3, 0));
  league.take(update_of(2, "2022-12-20"));
  league.take(postponed(3));
  league.take(adjustment("ash", -3));
  SeasonClose close;
  close.set_how(AS_IT_STANDS);
  league.take(close);
  league.take(adjustment("cedar", 1));
  league.take(SeasonReopen{});
  BOOST_TEST(league.fixture(3).state() == POSTPONED);
  BOOST_TEST(league.fixture(3).postponed_from() == "2022-08-13");
  const std::vector<std::pair<uint32_t, std::string>> newest_first{
    {0, "cedar"}, {0, "ash"}, {3, ""}, {2, ""}, {1, ""}};
  for (auto& [number, team] : newest_first)
    league.take(undo_of(number, team));
  BOOST_TEST(!league.table().complete());
  BOOST_TEST(league.table().note() == "", "the end is not back");
  BOOST_TEST(league.season.now().rules().adjustments().empty());
  BOOST_TEST(league.fixture(2).date() == "2022-08-12");
  BOOST_TEST(league.fixture(3).date() == "2022-08-13");
  BOOST_TEST(league.fixture(1).score().home() == 1u);
  play_all(league, {});
  BOOST_TEST(league.completed.size() == 2u);
}

// The first release took the last match of the list for the end of the season.
BOOST_AUTO_TEST_CASE(a_season_that_was_recorded_as_complete_too_early_is_reopened) {
  played_season league;
  auto& old = league.season.edit();
  for (int i = 1; i < 6; ++i)
    old.mutable_fixtures()->RemoveLast();
  old.mutable_counted()->Resize(1, false);
  old.set_meetings(0);
  old.mutable_fixtures(0)->mutable_score()->set_home(1);
  old.set_counted(0, true);
  old.set_results(1);
  old.set_needed(1);
  old.set_completed(true);
  old.set_closed(true);
  old.mutable_rules()->set_relegated(1);
  BOOST_TEST(
    league.refusal_of(adjustment("ash", -1))
    == "conflict: The 2022-23 season was recorded as complete. Reopen it to make changes.");
  BOOST_TEST(league.answer<Changes>(SeasonReopen{}).text()
             == "The season has been reopened. 5 results are still to come.");
  BOOST_TEST(other<TeamPromote>(league).size() == 1u);
  auto list = three_teams();
  list.mutable_rules()->set_relegated(1);
  BOOST_TEST(league.answer<Changes>(list).text() == "5 matches were added.");
  play_all(league, {});
  BOOST_TEST(league.completed.size() == 1u);
}

BOOST_AUTO_TEST_CASE(an_old_season_that_was_played_out_stays_complete_and_can_be_put_right) {
  auto league = finished_season();
  league.season.edit().set_decidable(false);
  BOOST_TEST(
    league.answer<Changes>(SeasonReopen{}).text().starts_with("Every match has a result."));
  BOOST_TEST(league.season.now().completed());
  league.take(adjustment("ash", -10));
  BOOST_TEST(league.completed.size() == 2u);
}

// -- taken back -----------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(what_was_decided_last_about_a_match_is_taken_back) {
  played_season league;
  league.take(update_of(2, "2022-12-20", "20:00"));
  league.take(postponed(2));
  BOOST_TEST(league.answer<Changes>(undo_of(2)).text()
             == "The change to The ash v The cedar was undone.");
  BOOST_TEST(league.fixture(2).date() == "2022-12-20");
  BOOST_TEST(league.team("cedar").fixtures(0).date() == "2022-12-20");
  league.take(undo_of(2));
  BOOST_TEST(league.fixture(2).date() == "2022-08-12");
  BOOST_TEST(league.refusal_of(undo_of(2))
             == "conflict: The ash v The cedar has no result to undo.");
  league.take(result_of(2, 3, 0));
  league.take(result_of<ResultCorrect>(2, 0, 3));
  league.take(undo_of(2));
  BOOST_TEST(league.rows().front() == "1 ash 1 1 0 0 3-0 3");
  league.take(undo_of(2));
  BOOST_TEST(league.table().results() == 0u);
}

BOOST_AUTO_TEST_CASE(a_result_that_was_withdrawn_by_mistake_counts_again) {
  played_season league;
  play_all(league, {});
  BOOST_TEST(league.completed.size() == 1u);
  played_season other_league;
  other_league.take(result_of(1, 2, 0));
  ResultWithdraw withdraw;
  withdraw.set_number(1);
  other_league.take(withdraw);
  other_league.take(undo_of(1));
  BOOST_TEST(other_league.rows().front() == "1 ash 1 1 0 0 2-0 3");
  BOOST_TEST(other_league.season.now().results() == 1u);
  play_all(other_league, {});
  BOOST_TEST(other_league.completed.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_team_that_was_withdrawn_by_mistake_is_back_with_its_matches) {
  for (auto stand : {false, true}) {
    played_season league;
    league.take(result_of(1, 2, 0));
    const auto before = league.rows();
    TeamWithdraw leave;
    leave.set_team("birch");
    leave.set_results_stand(stand);
    league.take(leave);
    BOOST_TEST(
      league.refusal_of(undo_of(3))
        .starts_with("conflict: The birch v The ash was changed by a decision about The birch."));
    league.take(undo_of(0, "birch"));
    BOOST_TEST(league.rows() == before, per_element());
    BOOST_TEST(league.fixture(3).state() == SCHEDULED);
    play_all(league, {});
    BOOST_TEST(league.completed.size() == 1u);
  }
}

BOOST_AUTO_TEST_CASE(decisions_about_points_are_taken_back_in_their_order) {
  played_season league;
  league.take(adjustment("ash", -3));
  league.take(adjustment("cedar", -1));
  BOOST_TEST(league.refusal_of(undo_of(0, "ash"))
             == "conflict: There is a later decision about The cedar. Undo that one first.");
  league.take(undo_of(0, "cedar"));
  league.take(undo_of(0, "ash"));
  BOOST_TEST(league.season.now().rules().adjustments().empty());
  BOOST_TEST(league.table().rows(0).note() == "");
  BOOST_TEST(
    league.refusal_of(undo_of(0, "ash")).starts_with("not-found: There is no decision about"));
}

BOOST_AUTO_TEST_CASE(a_match_that_was_removed_by_mistake_is_back) {
  played_season league;
  FixtureRemove remove;
  remove.set_number(6);
  league.take(remove);
  BOOST_TEST(league.list().fixtures_size() == 5);
  league.take(undo_of(6));
  BOOST_TEST(league.list().fixtures_size() == 6);
  BOOST_TEST(league.team("cedar").fixtures_size() == 4);
}

BOOST_AUTO_TEST_CASE(what_is_taken_back_brings_its_scorers_back) {
  played_season league;
  auto scorers = [&league] {
    StatsGet get;
    lines out;
    for (auto stats = league.stats.answer<LeagueStats>(get); auto& x : stats.top_scorers())
      out.push_back(x.player());
    return out;
  };
  league.take(with_scorer(result_of(1, 2, 0), "ash", "Ada"));
  ResultWithdraw withdraw;
  withdraw.set_number(1);
  league.take(withdraw);
  BOOST_TEST(scorers() == lines{}, per_element());
  league.take(undo_of(1));
  BOOST_TEST(scorers() == lines{"Ada"}, per_element());
  league.take(with_scorer(result_of<ResultCorrect>(1, 0, 1), "birch", "Bea"));
  league.take(result_of<ResultCorrect>(1, 0, 2));
  BOOST_TEST(scorers() == lines{"Bea"}, per_element());
  league.take(undo_of(1));
  league.take(undo_of(1));
  BOOST_TEST(scorers() == lines{"Ada"}, per_element());
}

// -- a club that is there twice -------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_club_that_exists_twice_is_made_one) {
  auto list = season_of(4);
  // elm is ash as another file spells it.
  give(list, "ash", "birch", "2022-08-11");
  give(list, "elm", "cedar", "2022-08-12");
  give(list, "cedar", "ash", "2022-08-13");
  give(list, "cedar", "elm", "2022-08-13");
  give(list, "birch", "elm", "2022-08-14");
  played_season league{list};
  league.take(result_of(1, 1, 0));
  league.take(with_scorer(result_of(2, 2, 0), "elm", "Saka"));
  league.take(result_of(4, 0, 1));
  TeamMerge merge;
  merge.set_team("ash");
  merge.set_duplicate("elm");
  BOOST_TEST(league.answer<Changes>(merge).text()
             == "The elm have been merged into The ash, who take over 3 matches.");
  BOOST_TEST(league.rows().front() == "1 ash 3 3 0 0 4-0 9");
  BOOST_TEST(league.table().rows_size() == 3);
  BOOST_TEST(league.list().fixtures_size() == 4);
  BOOST_TEST(league.team("ash").fixtures_size() == 4);
  BOOST_TEST(league.team("elm").fixtures_size() == 0);
  StatsGet stats;
  BOOST_TEST(league.stats.answer<LeagueStats>(stats).top_scorers(0).team() == "ash");
  BOOST_TEST(other<TeamRelegate>(league).back().team() == "elm");
  // The next file spells it so again.
  BOOST_TEST(league.answer<Changes>(list).changed() == 0u);
  auto late = result_of(0, 0, 3);
  late.set_home("birch");
  late.set_away("elm");
  league.take(late);
  BOOST_TEST(league.rows().front() == "1 ash 4 4 0 0 7-0 12");
}

BOOST_AUTO_TEST_CASE(two_clubs_that_were_made_one_by_mistake_are_two_again) {
  auto list = season_of(4);
  give(list, "ash", "birch", "2022-08-11");
  give(list, "elm", "birch", "2022-08-12");
  give(list, "birch", "elm", "2022-08-13");
  played_season league{list};
  league.take(with_scorer(result_of(3, 0, 2), "elm", "Saka"));
  const auto before = league.rows();
  TeamMerge merge;
  merge.set_team("ash");
  merge.set_duplicate("elm");
  league.take(merge);
  BOOST_TEST(league.team("ash").fixtures_size() == 2);
  league.take(undo_of(0, "elm"));
  BOOST_TEST(league.rows() == before, per_element());
  BOOST_TEST(league.list().fixtures_size() == 3);
  BOOST_TEST(league.team("ash").fixtures_size() == 1);
  BOOST_TEST(league.team("elm").fixtures_size() == 2);
  BOOST_TEST(league.stats.answer<LeagueStats>(StatsGet{}).top_scorers(0).team() == "elm");
  BOOST_TEST(other<TeamPromote>(league).back().team() == "elm");
  league.take(result_of(2, 1, 0));
  BOOST_TEST(league.table().results() == 2u);
}

BOOST_AUTO_TEST_CASE(two_clubs_and_two_results_are_not_made_one) {
  played_season league;
  TeamMerge merge;
  merge.set_team("ash");
  merge.set_duplicate("birch");
  BOOST_TEST(league.refusal_of(merge)
             == "conflict: The ash and The birch play each other, so they cannot be merged.");
  auto list = season_of(4);
  give(list, "ash", "birch", "2022-08-11");
  give(list, "elm", "birch", "2022-08-11");
  played_season twice{list};
  twice.take(result_of(1, 1, 0));
  twice.take(result_of(2, 2, 0));
  merge.set_duplicate("elm");
  BOOST_TEST(twice.refusal_of(merge)
             == "conflict: The ash v The birch would have two different results: 1-0 in match 1 "
                "and 2-0 in match 2. Correct one of them first.");
}

// -- a season as a whole --------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_league_gets_another_name_time_zone_and_rules) {
  played_season league;
  league.take(result_of(1, 0, 0));
  SeasonUpdate update;
  update.set_league_name("Ash Sunday League");
  update.set_time_zone("Europe/Paris");
  BOOST_TEST(league.answer<Changes>(update).text()
             == "The division is now called Ash Sunday League for this season. These rules were "
                "changed: time zone.");
  BOOST_TEST(league.table().league_name() == "Ash Sunday League");
  BOOST_TEST(league.list().rules().time_zone() == "Europe/Paris");
  SeasonUpdate rules;
  rules.mutable_rules()->mutable_points()->set_win(2);
  rules.mutable_rules()->mutable_points()->set_draw(1);
  rules.mutable_rules()->add_tie_breaks(WINS);
  rules.mutable_rules()->set_relegated(1);
  league.take(rules);
  league.take(result_of(2, 1, 0));
  BOOST_TEST(league.rows().front() == "1 ash 2 1 1 0 1-0 3");
  BOOST_TEST(league.season.changes_nothing(three_teams()), "the list is still the same");
  rules.mutable_rules()->mutable_points()->set_draw(3);
  BOOST_TEST(league.refusal_of(rules).starts_with("invalid-argument: A win must be worth more"));
  SeasonUpdate nonsense;
  nonsense.set_time_zone("half past nine");
  BOOST_TEST(league.refusal_of(nonsense).starts_with(
    "invalid-argument: \"half past nine\" is not a valid time zone"));
}

BOOST_AUTO_TEST_CASE(the_time_zone_is_that_of_the_rules_country_unless_the_league_says_another) {
  auto list = three_teams();
  BOOST_TEST(played_season{list}.list().rules().time_zone() == "");
  list.mutable_rules()->set_rule_set("italy");
  BOOST_TEST(played_season{list}.list().rules().time_zone() == "Europe/Rome");
}

BOOST_AUTO_TEST_CASE(a_season_without_results_is_removed_and_everybody_forgets_it) {
  played_season league;
  league.take(result_of(1, 0, 0));
  BOOST_TEST(league.refusal_of(SeasonRemove{})
               .starts_with("conflict: The 2022-23 season of Sunday League has 1 result."));
  ResultWithdraw withdraw;
  withdraw.set_number(1);
  league.take(withdraw);
  BOOST_TEST(league.answer<Changes>(SeasonRemove{}).text()
             == "The 2022-23 season of Sunday League was removed.");
  BOOST_TEST(league.refusal_of(FixtureListGet{}).starts_with("not-found"));
  BOOST_TEST(league.team("ash").fixtures().empty());
  BOOST_TEST(league.stats.refusal_of(LeagueTableGet{}).starts_with("not-found"));
  league.take(three_teams());
  BOOST_TEST(league.list().fixtures_size() == 6);
  BOOST_TEST(league.table().rows_size() == 3);
}

BOOST_AUTO_TEST_CASE(a_season_that_is_over_is_removed_with_its_results_when_somebody_says_so) {
  auto league = finished_season();
  league.take(distribution_of(league.completed[0]));
  BOOST_TEST(
    league.refusal_of(SeasonRemove{})
    == "conflict: The 2022-23 season of Sunday League has 6 results. Undo the results or their "
       "import first, or confirm that they should be removed too (with_results=true).");
  SeasonRemove remove;
  remove.set_with_results(true);
  BOOST_TEST(league.answer<Changes>(remove).text()
             == "The 2022-23 season of Sunday League was removed, with its 6 results.");
  BOOST_TEST(other<TeamPromote>(league).back().team() == "cedar", "it is not relegated any more");
  // What was on its way comes late.
  BOOST_TEST(league.season.changes_nothing(distribution_of(league.completed[0])));
  LeagueTableUpdateResults update;
  update.mutable_fixture()->set_number(1);
  BOOST_TEST(league.season.changes_nothing(update));
  BOOST_TEST(league.answer<Imports>(ImportList{}).removals() == 1u);
  league.take(three_teams());
  play_all(league, {});
  BOOST_TEST(league.completed.size() == 2u);
}

// -- formats --------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_table_says_what_told_teams_apart_and_shares_places_while_nothing_does) {
  played_season league;
  for (auto before = league.table(); auto& row : before.rows())
    BOOST_TEST(row.place() == 1u);
  league.take(result_of(1, 3, 0));
  league.take(result_of(6, 1, 0));
  auto table = league.table();
  BOOST_TEST(table.rows(0).team() == "ash");
  BOOST_TEST(table.rows(1).place() == 2u);
  BOOST_TEST(table.rows(1).decided_by() == "goal difference");
  BOOST_TEST(table.rows(2).decided_by() == "");
}

BOOST_AUTO_TEST_CASE(a_league_is_divided_by_its_table_and_goes_on_in_its_parts) {
  for (auto halved : {false, true}) {
    auto list = season_of(4);
    list.set_start("2022-08-06");
    list.set_end("2022-10-15");
    auto& rules = *list.mutable_rules();
    rules.set_meetings(1);
    rules.mutable_split()->add_sizes(2);
    rules.mutable_split()->add_sizes(2);
    rules.mutable_split()->set_meetings(2);
    rules.mutable_split()->set_points_halved(halved);
    played_season league{list};
    // In the order of their keys.
    for (auto all = league.list(); auto& x : all.fixtures())
      league.take(result_of(x.number(), x.home() < x.away() ? 1 : 0, x.home() < x.away() ? 0 : 1));
    BOOST_TEST(league.completed.empty());
    BOOST_TEST(league.list().fixtures_size() == 10);
    BOOST_TEST(league.table().rows(0).points() == (halved ? 4 : 9));
    BOOST_TEST(league.table().rows(2).group() == "Bottom half");
    BOOST_TEST(league.fixture(7).date() == "2022-10-22");
    // The last one wins all, and stays below the line.
    for (auto all = league.list(); auto& x : all.fixtures())
      if (!x.has_score())
        league.take(
          result_of(x.number(), x.home() > x.away() ? 5 : 0, x.home() > x.away() ? 0 : 5));
    BOOST_TEST_REQUIRE(league.completed.size() == 1u);
    BOOST_TEST(order_of(league.completed[0]) == (lines{"birch", "ash", "elm", "cedar"}),
               per_element());
    BOOST_TEST(league.season.changes_nothing(list), "the list is still the same");
  }
}

BOOST_AUTO_TEST_CASE(groups_have_tables_of_their_own) {
  auto list = season_of(4);
  list.set_start("2022-08-06");
  list.set_end("2022-10-15");
  auto& rules = *list.mutable_rules();
  rules.set_relegated(1);
  for (auto* name : {"East", "West"}) {
    auto& group = *rules.add_groups();
    group.set_name(name);
    group.add_teams(keys[static_cast<size_t>(2 * rules.groups_size() - 2)]);
    group.add_teams(keys[static_cast<size_t>(2 * rules.groups_size() - 1)]);
  }
  played_season league{list};
  BOOST_TEST(league.list().fixtures_size() == 4);
  for (auto all = league.list(); auto& x : all.fixtures())
    league.take(result_of(x.number(), x.home() < x.away() ? 1 : 0, x.home() < x.away() ? 0 : 1));
  auto table = league.table();
  BOOST_TEST(table.complete());
  BOOST_TEST(table.rows(2).team() == "cedar");
  BOOST_TEST(table.rows(2).group() == "West");
  BOOST_TEST(table.rows(2).place() == 1u);
  BOOST_TEST_REQUIRE(league.completed.size() == 1u);
  BOOST_TEST(order_of(league.completed[0]) == (lines{"ash", "cedar", "birch", "elm"}),
             per_element());
  BOOST_TEST(league.completed[0].relegated_size() == 2);
  rules.mutable_groups(1)->clear_teams();
  rules.mutable_groups(1)->add_teams("cedar");
  lone_context<actors::fixture_manager> other_season;
  BOOST_TEST(other_season.refusal_of(list)
             == "invalid-argument: The elm are not in a group. Each team must be in exactly one.");
}

// -- requests of clubs ----------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_club_asks_and_the_league_decides) {
  played_season league;
  FixtureRequestCreate ask;
  ask.set_team("ash");
  ask.set_number(2);
  ask.set_date("2022-12-20");
  ask.set_reason("wedding");
  BOOST_TEST(league.answer<FixtureRequest>(ask).request() == 1u);
  BOOST_TEST(league.fixture(2).date() == "2022-08-12", "nothing happens before the league agrees");
  BOOST_TEST(league.list().requests_size() == 1);
  FixtureRequestAnswer reply;
  reply.set_request(1);
  reply.set_granted(true);
  BOOST_TEST(league.answer<FixtureRequest>(reply).state() == GRANTED);
  BOOST_TEST(league.fixture(2).date() == "2022-12-20");
  BOOST_TEST(league.refusal_of(reply) == "conflict: Request 1 has already been approved.");
  league.take(ask);
  reply.set_request(2);
  reply.set_granted(false);
  reply.set_reason("too late");
  BOOST_TEST(league.answer<FixtureRequest>(reply).answer() == "too late");
  ask.set_number(4);
  BOOST_TEST(league.refusal_of(ask)
             == "forbidden: Match 4 is The birch v The cedar. You can only ask to rearrange your "
                "own team's matches.");
  ask.set_number(2);
  ask.set_date("tomorrow");
  BOOST_TEST(
    league.refusal_of(ask).starts_with("invalid-argument: \"tomorrow\" is not a valid date"));
}
