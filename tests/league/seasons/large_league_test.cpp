// Leagues with very many divisions, decision by decision.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/fixture_manager/season_room.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/pyramid/rollover_plan.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "storage/limits.hpp"
#include "tests/league/seasons/league_world.hpp"
#include "tests/support/actors/lone_context.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

using large_league = lone_context<actors::team_manager>;

std::string division_key(int division) {
  return "fa." + std::to_string(division);
}

std::string team_key_of(int division, int team) {
  return "team-" + std::to_string(division) + '-' + std::to_string(team);
}

InfoFixtureListGenerated listing(const std::string& league, const std::string& team) {
  InfoFixtureListGenerated info;
  info.set_league(league);
  info.set_season("2026-27");
  info.set_team(team);
  info.set_name(league_world::name_of(team));
  return info;
}

large_league league_with(int divisions, int teams) {
  large_league league;
  for (int division = 1; division <= divisions; ++division)
    for (int team = 0; team < teams; ++team)
      league.take(listing(division_key(division), team_key_of(division, team)));
  return league;
}

/// The links that the cup's last team causes.
std::vector<DeskLink> enter_cup(large_league& league, const std::string& key,
                                const std::vector<std::string>& teams) {
  std::vector<DeskLink> links;
  for (uint32_t i = 0; i < teams.size(); ++i) {
    auto info = listing(key, teams[i]);
    info.mutable_rules()->set_cup(true);
    info.set_index(i);
    info.set_teams(static_cast<uint32_t>(teams.size()));
    links = sent<DeskLink>(league.take(info));
  }
  return links;
}

/// "fa.1: cup-a=ash,bay; cup-a: fa.1 cup-a=ash,bay".
std::string text_of(const std::vector<DeskLink>& links) {
  std::string text;
  for (const auto& link : links) {
    text.append(text.empty() ? "" : "; ").append(link.league()).append(":");
    for (const auto& x : link.divisions())
      text.append(" ").append(x);
    for (const auto& cup : link.cups()) {
      text.append(" ").append(cup.league()).append("=");
      for (const auto& x : cup.teams())
        text.append(text.ends_with('=') ? "" : ",").append(x);
    }
  }
  return text;
}

} // namespace

BOOST_AUTO_TEST_CASE(the_index_follows_new_renamed_and_moved_teams) {
  BOOST_TEST(league_with(256, 16).now().orders().empty(), "release 0.2 can take this state back");
  auto league = league_with(257, 16);
  BOOST_TEST_REQUIRE(!league.now().orders().empty());
  league.take(from_text<TeamUpdate>("league: 'fa.7' team: 'team-7-3' name: 'Ash' stadium: 'Rec'"));
  league.take(from_text<TeamCreate>("league: 'fa.9' name: 'Bay' stadium: 'Rec'"));
  league.take(from_text<TeamRelegate>("league: 'fa.7' team: 'team-7-0' to_league: 'fa.9'"));
  league.take(from_text<TeamCreate>("league: 'fa.1' team: 'again' name: 'TEAM-7-3'"));
  BOOST_TEST(league.refusal_of(from_text<TeamCreate>("league: 'fa.1' team: 'x' name: 'Ash'"))
               .starts_with("already-exists"));
  BOOST_TEST(shown(league.answer<Neighbours>(from_text<NeighbourList>("teams: 'bay'")))
             == R"(leagues: "fa.7" leagues: "fa.9")");
  auto plain = league.now();
  plain.clear_orders();
  const auto keys = [](const std::vector<const actors::TeamEntry*>& teams) {
    std::string text;
    for (const auto* x : teams)
      text.append(x->team()).append(" ");
    return text;
  };
  for (int i = 0; i <= 258; ++i)
    BOOST_TEST(keys(actors::teams_under(league.now(), division_key(i)))
               == keys(actors::teams_under(plain, division_key(i))));
  for (const auto& x : league.now().teams())
    BOOST_TEST_REQUIRE((actors::find_team(league.now(), x.team()) == &x
                        && actors::find_team_named(league.now(), x.name()) == &x));
}

BOOST_AUTO_TEST_CASE(a_league_keeps_the_old_limit_on_teams_until_the_upgrade_is_finished) {
  const auto league = league_with(256, 16);
  const auto create = from_text<TeamCreate>("league: 'fa.1' name: 'Ash'");
  header upgrading;
  upgrading.revision = 2;
  const auto refused = actors::team_manager::decide(league.now(), create, upgrading);
  BOOST_TEST_REQUIRE(!refused.has_value());
  BOOST_TEST(refused.error().text.text().find("finish the upgrade") != std::string::npos);
  const auto listed = actors::team_manager::decide(league.now(), listing("fa.1", "ash"), upgrading);
  BOOST_TEST(listed->events.empty());
  BOOST_TEST(league.refusal_of(create) == "taken");
  const auto question = from_text<LeagueSizeGet>("teams: 'team-1-0' teams: 'ash' teams: 'bay'");
  const auto size = actors::league_size(league.now(), question, actors::team_limit(upgrading));
  BOOST_TEST(size.divisions_size() == 256);
  BOOST_TEST(size.unknown_teams() == 2u);
  BOOST_TEST(actors::check_league_room(size.teams(), 1, size.max_teams()).has_value());
}

BOOST_AUTO_TEST_CASE(a_cup_in_a_large_league_is_linked_only_where_it_has_teams) {
  auto league = league_with(65, 2);
  BOOST_TEST(text_of(enter_cup(league, "fa.901", {"team-1-0", "team-2-0", "guest"}))
             == "fa.1: fa.901=team-1-0; fa.2: fa.901=team-2-0; "
                "fa.901: fa.1 fa.2 fa.901=team-1-0,team-2-0,guest");
  BOOST_TEST(text_of(enter_cup(league, "fa.902", {"team-2-0", "team-3-1"}))
             == "fa.2: fa.901=team-2-0 fa.902=team-2-0; fa.3: fa.902=team-3-1; "
                "fa.901: fa.1 fa.2 fa.901=team-1-0,team-2-0,guest fa.902=team-2-0; "
                "fa.902: fa.2 fa.3 fa.902=team-2-0,team-3-1 fa.901=team-2-0");
  BOOST_TEST(text_of(sent<DeskLink>(league.take(listing("fa.66", "new")))) == "");
  BOOST_TEST(text_of(sent<DeskLink>(league.take(listing("fa.66", "guest"))))
             == "fa.66: fa.901=guest; "
                "fa.901: fa.1 fa.2 fa.66 fa.901=team-1-0,team-2-0,guest fa.902=team-2-0");
  auto small = league_with(64, 2);
  BOOST_TEST(enter_cup(small, "fa.901", {"team-1-0", "team-2-0"}).size() == 65u);
}

BOOST_AUTO_TEST_CASE(a_brief_survey_has_one_team_of_each_other_division) {
  auto league = league_with(3, 3);
  league.take(from_text<TeamRelegate>("league: 'fa.3' team: 'team-3-0'"));
  const auto survey
    = from_text<TeamSurvey>("league: 'fa' brief: true division: 'fa.2' team: 'team-1-2'");
  BOOST_TEST(league_world::keys_in(sent<PyramidReport>(league.take(survey))[0].directory().teams())
             == "team-1-2 team-2-0 team-2-1 team-2-2 team-1-0 team-3-1");
}

BOOST_AUTO_TEST_CASE(the_rollover_of_1000_divisions_of_20_teams_fits_a_record) {
  constexpr int divisions = 1'000;
  constexpr int teams = 20;
  actors::rollover_input input;
  input.league.set_pyramid("fa");
  input.request.set_season("2026-27");
  auto& directory = *input.facts.add_directories();
  directory.set_pyramid("fa");
  for (int i = 1; i <= divisions; ++i) {
    auto& division = *input.league.add_divisions();
    division.set_league(division_key(i));
    division.set_name("Division " + std::to_string(i));
    division.set_tier(static_cast<uint32_t>(i));
    if (i > 1)
      *division.mutable_promotion()
        = from_text<PromotionPath>("up: 2 down: 2 league: '" + division_key(i - 1) + "'");
    DivisionOutcome outcome;
    outcome.set_complete(true);
    for (int j = 0; j < teams; ++j) {
      auto& team = *outcome.mutable_summary()->add_teams();
      team.set_team(team_key_of(i, j));
      team.set_name(team.team() + " Athletic Reserves");
      outcome.add_ranking(team.team());
      auto& known = *directory.add_teams();
      known.set_team(team.team());
      known.set_name(team.name());
      known.set_league(division.league());
      auto& club = *input.facts.add_clubs();
      club.set_club(team.team());
      club.add_teams(team.team());
    }
    input.divisions.push_back({division, true, std::move(outcome)});
  }
  const auto plan = actors::plan_rollover(input);
  BOOST_TEST_REQUIRE(plan.has_value());
  BOOST_TEST(plan->issues().empty());
  BOOST_TEST(league_world::keys_in(plan->divisions(499).teams())
               .ends_with("team-500-17 team-499-18 team-499-19 team-501-0 team-501-1"));
  BOOST_TEST(plan->ByteSizeLong() < storage::max_value_bytes / 4);
}

BOOST_AUTO_TEST_CASE(names_are_compared_as_their_words) {
  const std::vector<std::string> names{
    "St. Mary's",    "st marys",    "ST-MARYS",  "St Mary", "StMarys", "St Marys 2",
    "St M\u00e4rys", "\u00c4sh FC", "Ash  F.C.", "!",       "?",       ""};
  for (const auto& a : names)
    for (const auto& b : names)
      BOOST_TEST(actors::is_same_name(a, b)
                   == (actors::comparable_name(a) == actors::comparable_name(b)),
                 a << " and " << b);
}

BOOST_AUTO_TEST_CASE(limits_that_need_very_large_files_are_exact) {
  BOOST_TEST(!actors::check_room_for_cups(1'000, 24));
  BOOST_TEST(actors::check_room_for_cups(1'000, 25).has_value());
  BOOST_TEST(!actors::check_match_room(16'000, 128));
  BOOST_TEST(actors::check_match_room(16'000, 129).has_value());
}
