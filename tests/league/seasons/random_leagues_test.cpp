// Random leagues, with their messages in random order: a rollover loses no team, has none twice,
// and does what its preview showed.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/clubs.hpp"
#include "messages/league/pyramid.hpp"
#include "tests/league/seasons/league_world.hpp"

#include <set>

using namespace touchline;
using namespace touchline::testing;

namespace {

class random_league {
public:
  explicit random_league(uint64_t seed) : world{seed}, draws_{seed} {
    auto update = from_text<PyramidUpdate>("pyramid: 'sun' settings { name: 'Sun' }");
    separates_clubs = below(2) == 0;
    update.mutable_settings()->set_separate_club_teams(separates_clubs);
    const auto count = 1 + below(4);
    for (uint32_t i = 0; i < count; ++i)
      add_division(update);
    world.run<PyramidUpdate>(update.DebugString());
    for (const auto& x : update.divisions())
      if (pyramid_of(x.league()) != "sun")
        world.run<PyramidJoin>("pyramid: '" + x.league() + "' joined_to: 'sun'");
    for (int i = 0; i < 3; ++i) {
      const auto ids = std::set{id_of(any_team()), id_of(any_team())};
      auto club = from_text<ClubCreate>("pyramid: 'sun' name: 'Club " + std::to_string(i) + "'");
      *club.mutable_teams() = {ids.begin(), ids.end()};
      world.ask<Club>(club);
    }
    move_a_team();
    if (const auto [league, team] = any_team(); below(2) == 0)
      world.refusal_of<TeamWithdraw>(in_season(league) + "team: '" + team + "'");
    for (const auto& x : update.divisions())
      world.play(x.league());
    request = from_text<RolloverRequest>("pyramid: 'sun' season: '2026-27'");
    add_placements(update);
  }

  league_world world;
  /// Division and key of each team that played.
  std::vector<std::pair<std::string, std::string>> teams;
  RolloverRequest request;
  bool separates_clubs = false;

private:
  uint32_t below(size_t bound) { return draws_.below(static_cast<uint32_t>(bound), drawn_++); }

  std::pair<std::string, std::string>& any_team() { return teams[below(teams.size())]; }

  static std::string id_of(const std::pair<std::string, std::string>& team) {
    return team_id("sun", team.first, team.second);
  }

  void add_division(PyramidUpdate& update) {
    const auto index = update.divisions_size();
    const auto number = std::to_string(index + 1);
    const auto is_joined = index > 0 && below(3) == 0;
    Division division;
    division.set_league((is_joined ? "old" : "sun.") + number);
    division.set_name("Division " + number);
    division.set_tier(1);
    if (index > 0 && below(5) > 0) {
      const auto& upper = update.divisions(static_cast<int>(below(static_cast<size_t>(index))));
      division.set_tier(upper.tier() + 1);
      auto& path = *division.mutable_promotion();
      path.set_league(upper.league());
      path.set_up(below(3));
      path.set_play_offs(below(4) == 0 ? 2 : 0);
      path.set_down(below(3));
    }
    *update.add_divisions() = division;
    // Joined leagues use the first division's keys and names again.
    std::vector<std::string> keys;
    for (auto i = 5 + below(3); i > 0; --i) {
      keys.push_back(std::string{"t"}.append(is_joined ? "1" : number).append(std::to_string(i)));
      teams.emplace_back(division.league(), keys.back());
    }
    world.add_season(division.league(), keys);
  }

  void move_a_team() {
    const auto to = any_team().first;
    auto& [from, team] = any_team();
    if (world
          .refusal_of<TeamMove>("pyramid: 'sun' season: '2026-27' team: '" + team
                                + "' from_league: '" + from + "' to_league: '" + to + "'")
          .empty())
      from = to;
  }

  void add_placements(const PyramidUpdate& update) {
    std::set<std::pair<std::string, std::string>> chosen;
    for (auto i = below(4); i > 0; --i)
      chosen.insert(any_team());
    for (const auto& [league, team] : chosen) {
      auto& placement = *request.add_placements();
      placement.set_from_league(league);
      placement.set_team(team);
      placement.set_to_league(below(3) == 0 ? "" : any_team().first);
    }
    if (below(2) == 0)
      *request.add_placements() = from_text<Placement>("name: 'Newcomers' to_league: '"
                                                       + update.divisions(0).league() + "'");
  }

  league::counter_draw draws_;
  uint64_t drawn_ = 1'000'000;
};

void check_each_team_is_planned_once(const random_league& league, const RolloverPlan& plan) {
  std::multiset<std::pair<std::string, std::string>> planned;
  for (const auto& x : plan.leaving())
    planned.emplace(x.from_league(), x.from_team());
  std::set<std::string> keys;
  for (const auto& entry : plan.divisions())
    for (const auto& x : entry.teams()) {
      BOOST_TEST(keys.insert(x.team()).second, x.team());
      if (x.move() != JOINS)
        planned.emplace(x.from_league(), x.from_team());
    }
  BOOST_TEST((planned == decltype(planned){league.teams.begin(), league.teams.end()}));
}

void check_division_is_as_planned(random_league& league, const RolloverPlan::Entry& entry) {
  auto& world = league.world;
  if (entry.teams().empty()) {
    const auto list = from_text<FixtureListGet>(in_season(entry.league(), "2027-28"));
    BOOST_TEST(world.start(list)->outcome.code == NOT_FOUND);
    return;
  }
  const auto list = world.list(entry.league(), "2027-28");
  BOOST_TEST(league_world::keys_in(list.teams()) == league_world::keys_in(entry.teams()));
  BOOST_TEST(list.rules().relegated() == entry.rules().relegated());
  BOOST_TEST(world.table(entry.league(), "2027-28").rows_size() == entry.teams_size());
  auto sorted = entry.teams();
  std::ranges::sort(sorted, {}, &PlannedTeam::team);
  BOOST_TEST(world.registered(entry.league()) == league_world::keys_in(sorted));
}

void check_teams_and_clubs(random_league& league, const RolloverPlan& plan) {
  auto& world = league.world;
  const auto clubs = world.ask<Clubs>(from_text<ClubList>("pyramid: 'sun'"));
  for (const auto& entry : plan.divisions()) {
    for (const auto& x : entry.teams()) {
      const auto team = world.team(entry.league(), x.team());
      BOOST_TEST((team.league() == entry.league() && team.name() == x.name() && !team.relegated()),
                 team.ShortDebugString());
    }
    for (const auto& club : clubs.clubs()) {
      const auto members = std::ranges::count_if(entry.teams(), [&club](const PlannedTeam& x) {
        return std::ranges::count(club.teams(), x.team()) > 0;
      });
      BOOST_TEST((members <= 1 || !league.separates_clubs), club.name());
    }
  }
  for (const auto& x : plan.leaving())
    BOOST_TEST(world.team(x.from_league(), x.from_team()).relegated());
}

} // namespace

BOOST_AUTO_TEST_CASE(a_rollover_does_what_its_preview_showed_and_loses_no_team) {
  constexpr uint64_t leagues = 200;
  uint64_t started = 0;
  for (uint64_t seed = 1; seed <= leagues; ++seed) {
    BOOST_TEST_CONTEXT("seed " << seed) {
      random_league league{seed};
      BOOST_TEST(league.world.audit() == "");
      const auto plan = league.world.preview(league.request);
      BOOST_TEST_REQUIRE((plan ? "" : plan.error().text) == "");
      check_each_team_is_planned_once(league, *plan);
      auto confirm = from_text<RolloverConfirm>(league.request.DebugString());
      confirm.set_fingerprint(plan->fingerprint());
      const auto answer = league.world.start(confirm).value();
      const auto blocking = std::ranges::find_if(plan->issues(), &RolloverIssue::blocks);
      if (blocking != plan->issues().end()) {
        BOOST_TEST(answer.outcome.text == blocking->text());
        league.world.settle();
        BOOST_TEST(league.world.preview(league.request)->DebugString() == plan->DebugString());
        continue;
      }
      BOOST_TEST_REQUIRE(answer.outcome.text == "");
      ++started;
      for (const auto& entry : plan->divisions())
        check_division_is_as_planned(league, entry);
      league.world.settle();
      check_teams_and_clubs(league, *plan);
      BOOST_TEST(league.world.audit() == "");
    }
  }
  BOOST_TEST(started > leagues / 3);
}
