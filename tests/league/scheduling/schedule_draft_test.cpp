// Drafts of all of a league's divisions together.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/league/scheduling/made_up_leagues.hpp"

using namespace touchline;
using namespace touchline::testing::leagues;

namespace {

/// Each team's venues by date, as in "HAHA".
std::map<std::string, std::string> venues_of(const FixtureList& list) {
  std::vector<Fixture> all{list.fixtures().begin(), list.fixtures().end()};
  std::ranges::stable_sort(all, {}, &Fixture::date);
  std::map<std::string, std::string> out;
  for (const auto& x : all) {
    out[x.home()] += 'H';
    out[x.away()] += 'A';
  }
  return out;
}

/// Whether, in this order, every team meets all others before it meets one again.
bool is_phased(std::vector<Fixture> all, size_t teams, const auto& order) {
  std::ranges::stable_sort(all, {}, order);
  std::map<std::string, std::set<std::string>> met;
  for (const auto& x : all)
    for (const auto& [one, other] :
         {std::pair{x.home(), x.away()}, std::pair{x.away(), x.home()}}) {
      if (!met[one].insert(other).second)
        return false;
      if (met[one].size() == teams - 1)
        met[one].clear();
    }
  return true;
}

bool is_phased_by_date(const FixtureList& list) {
  return is_phased({list.fixtures().begin(), list.fixtures().end()},
                   static_cast<size_t>(list.teams_size()), &Fixture::date);
}

/// What holds for every list, whatever the rules and grounds are.
void check_round_robin(const FixtureList& list, uint32_t meetings) {
  const auto teams = static_cast<size_t>(list.teams_size());
  BOOST_TEST(static_cast<size_t>(list.fixtures_size()) == teams * (teams - 1) / 2 * meetings);
  std::map<std::pair<std::string, std::string>, uint32_t> at_home;
  std::map<std::string, std::set<std::string>> in_round;
  for (const auto& x : list.fixtures()) {
    ++at_home[{x.home(), x.away()}];
    in_round[x.round()].insert({x.home(), x.away()});
  }
  BOOST_TEST(std::ranges::all_of(at_home, [&](auto& x) { return x.second <= (meetings + 1) / 2; }));
  BOOST_TEST(in_round.size() == (teams - 1 + teams % 2) * meetings);
  BOOST_TEST(
    std::ranges::all_of(in_round, [&](auto& x) { return x.second.size() == teams / 2 * 2; }));
  BOOST_TEST(is_phased({list.fixtures().begin(), list.fixtures().end()}, teams,
                       [](const Fixture& x) { return std::stoi(x.round().substr(6)); }));
  for (const auto& [team, venues] : venues_of(list))
    BOOST_TEST(std::abs(std::ranges::count(venues, 'H') - std::ranges::count(venues, 'A')) <= 1,
               team);
}

void check_flawless(const LeagueSeason& season, const ScheduleDraft& draft, uint32_t meetings = 2) {
  BOOST_TEST(draft.problems().empty(), (draft.problems().empty() ? "" : draft.problems(0).text()));
  BOOST_TEST(draft.warnings().empty());
  BOOST_TEST(double_booked_dates(season).empty());
  BOOST_TEST(broken_rules(season).empty());
  for (const auto& x : season.divisions()) {
    check_round_robin(x.list(), meetings);
    BOOST_TEST(is_phased_by_date(x.list()));
  }
}

void check_full_and_alternating(const LeagueSeason& season) {
  for (const auto& x : season.divisions()) {
    BOOST_TEST(matches_outside_rounds(x.list()) == 0U);
    for (const auto& [team, venues] : venues_of(x.list()))
      BOOST_TEST((!mentions(venues, "HHH") && !mentions(venues, "AAA")), team << ' ' << venues);
  }
}

std::string refusal_of(const LeagueSeason& season, const DraftRequest& asked = {}) {
  const auto draft = server::draft_schedule(season, asked);
  return draft ? "drafted" : draft.error().text;
}

} // namespace

BOOST_AUTO_TEST_CASE(ten_teams_with_a_shared_ground_play_eighteen_full_rounds) {
  auto season = league_of({10});
  share_ground(season, {"a1", "a2"});
  const auto draft = accept_draft(season);
  check_flawless(season, draft);
  check_full_and_alternating(season);
  BOOST_TEST(draft.spare_dates_size() == 12);
  const auto before_christmas
    = std::ranges::count_if(draft.spare_dates(), [](auto& x) { return x < "2027"; });
  BOOST_TEST((before_christmas >= 5 && before_christmas <= 7));
}

BOOST_AUTO_TEST_CASE(every_size_and_number_of_meetings_gives_full_rounds) {
  for (const auto size : {2U, 3U, 5U, 6U, 7U, 8U, 63U, 64U})
    for (uint32_t meetings = 1; meetings <= (size > 8 ? 1 : 4); ++meetings)
      BOOST_TEST_CONTEXT(size << " teams meet " << meetings << " times") {
        auto season = league_of({size});
        season.mutable_calendar()->set_end(sunday(70));
        share_ground(season, {"a1", "a2"});
        check_flawless(season, accept_draft(season, meetings), meetings);
        check_full_and_alternating(season);
      }
}

BOOST_AUTO_TEST_CASE(divisions_of_different_sizes_share_grounds_and_spare_dates) {
  auto season = league_of({12, 10, 9, 7});
  for (const auto& teams : std::vector<texts>{{"a1", "b1"},
                                              {"a2", "c1"},
                                              {"a3", "d1"},
                                              {"b2", "c2"},
                                              {"b3", "d2"},
                                              {"c3", "d3"},
                                              {"a4", "a5"},
                                              {"c4", "c5"}})
    share_ground(season, teams);
  const auto draft = accept_draft(season);
  check_flawless(season, draft);
  check_full_and_alternating(season);
  BOOST_TEST(draft.spare_dates_size() == 8);
}

BOOST_AUTO_TEST_CASE(three_teams_on_one_pitch_move_the_fewest_matches) {
  auto season = league_of({6});
  share_ground(season, {"a1", "a2", "a3"});
  check_flawless(season, accept_draft(season));
  // The pitch has 15 matches, and there are 10 rounds.
  BOOST_TEST(matches_outside_rounds(season.divisions(0).list()) == 5U);
}

BOOST_AUTO_TEST_CASE(a_busy_ground_uses_its_pitches_and_then_the_later_kick_off) {
  auto season = league_of({6});
  season.mutable_calendar()->mutable_days(0)->add_kick_offs("14:00");
  share_ground(season, {"a1", "a2", "a3", "a4", "a5", "a6"}, 2);
  check_flawless(season, accept_draft(season));
  check_full_and_alternating(season);
  const auto all = all_fixtures(season);
  BOOST_TEST(std::ranges::count(all, "14:00", &Fixture::time) == 10);
  BOOST_TEST(std::ranges::count(all, "", &Fixture::pitch) == 0);
}

BOOST_AUTO_TEST_CASE(midweek_dates_are_used_only_when_the_usual_ones_are_too_few) {
  auto season = league_of({18, 8});
  *season.mutable_calendar()->add_midweek() = match_day(3, {"18:30"});
  check_flawless(season, accept_draft(season));
  const auto in_midweek = [&](int division) {
    return std::ranges::count(season.divisions(division).list().fixtures(), "18:30",
                              &Fixture::time);
  };
  BOOST_TEST(in_midweek(0) == 4 * 9);
  BOOST_TEST(in_midweek(1) == 0);
}

BOOST_AUTO_TEST_CASE(every_kind_of_rule_is_met) {
  auto season = league_of({8, 6});
  auto& own = *season.mutable_calendar()->add_division_days();
  own.set_league("town.2");
  *own.add_days() = match_day(6, {"14:00"});
  add_rule(season, TEAM_UNAVAILABLE, {"a1"}, {dates(sunday(0), sunday(1))});
  add_rule(season, NOT_AT_HOME, {"a2"}, {dates(sunday(0), sunday(5))});
  add_rule(season, AT_HOME, {"a3"}, {dates(sunday(30), sunday(33))});
  add_rule(season, ALTERNATE_AT_HOME, {"a4", "a5"});
  add_rule(season, MATCH_ON, {"a6", "a7"}, {dates(sunday(9))});
  add_rule(season, MATCH_ON, {"b1", "b2"}, {dates("2027-03-26")});
  *add_rule(season, HOME_DAY, {"a8"}).mutable_home_day() = match_day(5, {"19:45"});
  auto& by_club = *season.mutable_divisions(1)->add_closed();
  by_club.set_team("b3");
  by_club.add_days()->set_from("2026-09-01");
  by_club.mutable_days(0)->set_to("2026-10-15");
  check_flawless(season, accept_draft(season));
  for (const auto& x : all_fixtures(season)) {
    BOOST_TEST((x.home() != "b3" || x.date() > "2026-10-15"));
    BOOST_TEST(x.time() == (x.home() == "a8" ? "19:45" : x.home()[0] == 'b' ? "14:00" : "10:30"));
  }
}

BOOST_AUTO_TEST_CASE(a_preference_is_met_when_it_can_be) {
  auto season = league_of({4, 4});
  auto& rule = add_rule(season, HOME_DAY, {"a1", "a2", "a3"});
  *rule.mutable_home_day() = match_day(5, {"19:45"});
  rule.set_preference(true);
  add_rule(season, TEAM_UNAVAILABLE, {"b1"}, {dates(sunday(4), sunday(6))}).set_preference(true);
  check_flawless(season, accept_draft(season));
}

BOOST_AUTO_TEST_CASE(a_later_division_is_drafted_around_the_others) {
  auto season = league_of({8, 8});
  share_ground(season, {"a1", "b1"});
  share_ground(season, {"a2", "b2"});
  DraftRequest first;
  first.add_divisions()->set_league("town.1");
  const auto spare = accept_draft(season, first).spare_dates_size();
  const auto draft = accept_draft(season, DraftRequest{});
  BOOST_TEST(draft.lists_size() == 1);
  BOOST_TEST(draft.spare_dates_size() == spare);
  check_flawless(season, draft);
  BOOST_TEST(mentions(server::draft_schedule(season, first)->problems(0).text(), "already has"));
}

BOOST_AUTO_TEST_CASE(next_seasons_teams_keep_their_grounds_and_rules_under_new_keys) {
  auto season = league_of({4});
  share_ground(season, {"a1"}).add_teams("old/ash");
  add_rule(season, TEAM_UNAVAILABLE, {"old/ash"}, {dates(sunday(0), sunday(4))});
  auto asked = request_for(season, 2);
  auto& entry = *asked.mutable_divisions(0);
  *entry.mutable_teams() = season.divisions(0).list().teams();
  (*entry.mutable_present_ids())["a4"] = "old/ash";
  const auto draft = accept_draft(season, asked);
  season.mutable_grounds(0)->add_teams("a4");
  season.mutable_calendar()->mutable_rules(0)->set_teams(0, "a4");
  check_flawless(season, draft);
}

BOOST_AUTO_TEST_CASE(a_rule_with_an_unknown_team_is_reported) {
  auto season = league_of({4, 4});
  add_rule(season, TEAM_UNAVAILABLE, {"b1"}, {dates(sunday(0))});
  add_rule(season, MATCH_ON, {"a1", "a-2"}, {dates(sunday(4))});
  DraftRequest first;
  first.add_divisions()->set_league("town.1");
  const auto draft = accept_draft(season, first);
  BOOST_TEST_REQUIRE(draft.problems_size() == 1);
  BOOST_TEST(draft.problems(0).rule() == 2U);
  BOOST_TEST(
    mentions(draft.problems(0).text(), "names a team that is not in this season: \"a-2\""));
}

BOOST_AUTO_TEST_CASE(lists_are_ready_to_send) {
  auto season = league_of({4, 4});
  season.mutable_league()->mutable_settings()->set_time_zone("Europe/London");
  auto& lower = *season.mutable_league()->mutable_divisions(1);
  lower.set_tier(2);
  lower.mutable_promotion()->set_league("town.1");
  lower.mutable_promotion()->set_up(2);
  lower.mutable_promotion()->set_down(1);
  const auto draft = accept_draft(season, 3);
  const auto& list = draft.lists(1);
  BOOST_TEST(list.create_only());
  BOOST_TEST(list.league_name() == "Division B");
  BOOST_TEST(list.season() == "2026-27");
  BOOST_TEST(list.rules().meetings() == 3U);
  BOOST_TEST(list.rules().tier() == 2U);
  BOOST_TEST(list.rules().time_zone() == "Europe/London");
  BOOST_TEST(list.rules().promoted() == 2U);
  BOOST_TEST(draft.lists(0).rules().relegated() == 1U);
}

BOOST_AUTO_TEST_CASE(what_cannot_be_met_is_named) {
  auto season = league_of({4});
  season.mutable_calendar()->set_end(sunday(5));
  share_ground(season, {"a1", "a2", "a3"});
  add_rule(season, MATCH_ON, {"a1", "a4"}, {dates("2026-12-27")});
  const auto draft = accept_draft(season);
  BOOST_TEST_REQUIRE(draft.problems_size() == 2);
  BOOST_TEST(draft.problems(0).text().starts_with("There are too few free pitches at Park 1 for"));
  BOOST_TEST(mentions(draft.problems(0).phrase(), "schedule.too-few-pitches"));
  BOOST_TEST(mentions(draft.warnings(0).phrase(), "\"clash."));
  BOOST_TEST(draft.problems(1).rule() == 1U);
  BOOST_TEST(mentions(draft.problems(1).text(), "Team a1 v Team a4"));
  BOOST_TEST(draft.warnings_size() == 3);
}

BOOST_AUTO_TEST_CASE(a_draft_that_cannot_be_made_is_refused) {
  BOOST_TEST(refusal_of(league_of({18}))
             == "Division A needs 34 dates, but the calendar has only 30 from 2026-09-06 to "
                "2027-04-25. Start earlier, finish later, close fewer dates, let the teams meet "
                "less often or add a midweek day.");
  BOOST_TEST(refusal_of(league_of({1})) == "Division A has 1 team. A division needs 2 to 64.");
  BOOST_TEST(refusal_of(league_of({})).starts_with("There is no division to draft"));
  auto season = league_of({4});
  BOOST_TEST(mentions(refusal_of(season, request_for(season, 5)), "1 to 4 times"));
  auto asked = request_for(season, 2);
  *asked.mutable_calendar() = season.calendar();
  asked.mutable_calendar()->set_end("soon");
  BOOST_TEST(mentions(refusal_of(season, asked), "not a valid date"));
  season.mutable_calendar()->clear_days();
  BOOST_TEST(mentions(refusal_of(season), "no match days for Division A"));
  season.clear_calendar();
  BOOST_TEST(mentions(refusal_of(season), "Set its calendar first"));
  const auto huge = league_of({64, 64, 64});
  BOOST_TEST(mentions(refusal_of(huge, request_for(huge, 4)), "at most 20000"));
  auto crowded = league_of({64, 64, 64});
  crowded.mutable_calendar()->set_end(sunday(100));
  for (uint32_t weekday = 1; weekday < 7; ++weekday)
    *crowded.mutable_calendar()->add_days() = match_day(
      weekday, {"10:00", "11:00", "12:00", "13:00", "14:00", "15:00", "16:00", "17:00", "18:00"});
  BOOST_TEST(mentions(refusal_of(crowded), "too many dates and kick-off times"));
}

BOOST_AUTO_TEST_CASE(random_leagues_get_complete_lists_and_every_fault_is_reported) {
  constexpr uint64_t cases = 40;
  uint64_t flawless = 0;
  for (uint64_t seed = 1; seed <= cases; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      test_dice dice{seed};
      auto season = random_league(dice);
      const auto meetings = dice.one_in(2) ? 2 : 1 + dice.below(4);
      const auto asked = request_for(season, meetings, seed);
      const auto again
        = seed % 4 == 0 ? server::draft_schedule(season, asked).value() : ScheduleDraft{};
      const auto draft = accept_draft(season, asked);
      BOOST_TEST((seed % 4 != 0 || again.SerializeAsString() == draft.SerializeAsString()));
      for (const auto& x : season.divisions()) {
        check_round_robin(x.list(), meetings);
        BOOST_TEST((is_phased_by_date(x.list()) || !draft.problems().empty()));
      }
      for (const auto& x : all_fixtures(season)) {
        BOOST_TEST((sunday(0) <= x.date() && x.date() <= sunday(33)));
        BOOST_TEST(!covers(season.calendar().closed(), x.date()));
        BOOST_TEST(std::ranges::count(draft.spare_dates(), x.date()) == 0);
      }
      std::set<std::string> warned;
      for (const auto& x : draft.warnings())
        warned.insert(x.date());
      BOOST_TEST(warned == double_booked_dates(season));
      BOOST_TEST((warned.empty() || !draft.problems().empty()));
      std::set<uint32_t> reported;
      for (const auto& x : draft.problems())
        reported.insert(x.rule());
      reported.erase(0);
      BOOST_TEST(reported == broken_rules(season));
      flawless += draft.problems().empty() ? 1U : 0U;
    }
  BOOST_TEST(flawless >= cases * 2 / 3);
}
