#include "server/demo/demo_cup.hpp"

#include "actors/league/calendar.hpp"
#include "league/names/team_names.hpp"
#include "server/demo/demo_season.hpp"
#include "server/demo/demo_teams.hpp"

#include <array>
#include <map>
#include <set>

namespace touchline::demo {

namespace {

constexpr std::string_view guest_team = "Lowfield Village";
/// Each round is played on a Wednesday, so many weeks after the latest Sunday.
constexpr std::array cup_weeks{-8, -3, 3, 7, 12};
constexpr uint32_t cup_rounds_played = 2;

void enter_teams(CupCreate& cup) {
  const auto enter = [&cup](std::string_view name) {
    auto& entered = *cup.add_teams();
    entered.set_team(league::team_key(name));
    entered.set_name(std::string{name});
  };
  std::map<std::string_view, Group> clubs;
  for (const auto& x : teams()) {
    enter(x.name);
    if (!x.club.empty())
      clubs[x.club].add_teams(league::team_key(x.name));
  }
  enter(guest_team);
  for (auto& [name, club] : clubs)
    *cup.mutable_format()->add_keep_apart() = std::move(club);
}

void add_rounds(CupFormat& format, std::chrono::sys_days sunday) {
  const auto wednesday = sunday + (std::chrono::Wednesday - std::chrono::Sunday);
  for (const auto weeks : cup_weeks) {
    auto& round = *format.add_rounds();
    round.add_dates(actors::to_text(wednesday + std::chrono::weeks{weeks}));
    round.set_time("19:30");
  }
  format.mutable_final_rules()->set_extra_time(true);
  format.mutable_final_rules()->set_neutral(true);
}

bool needs_a_ground_twice(const Cup& drawn) {
  std::set<std::string_view> grounds;
  for (const auto& match : drawn.matches())
    for (const auto& x : teams())
      if (league::team_key(x.name) == match.home() && !grounds.insert(x.ground).second)
        return true;
  return false;
}

/// Takes the first seed whose draw gives no ground two matches, so that the demo has no clashes.
void draw_cup_round(server::season_client& client, const CupCreate& cup, uint32_t stage) {
  constexpr uint64_t most_seeds = 100;
  CupDraw draw;
  draw.set_league(cup.league());
  draw.set_season(cup.season());
  draw.set_stage(stage);
  draw.set_preview(true);
  for (uint64_t seed = 1; seed <= most_seeds; ++seed) {
    draw.set_seed(seed);
    const auto drawn = client.read<Cup>(draw);
    if (!drawn)
      client.fail(drawn.error());
    if (!drawn || !needs_a_ground_twice(*drawn))
      break;
  }
  draw.set_preview(false);
  client.send(scope, draw);
}

void play_round(server::season_client& client, const FixtureList& list) {
  constexpr uint32_t penalties = 4;
  for (const auto& match : list.fixtures()) {
    if (match.has_score())
      continue;
    auto result = result_of(list, match);
    if (auto& score = *result.mutable_score(); score.home() == score.away()) {
      score.set_shootout_home(penalties - (match.number() % 2));
      score.set_shootout_away(penalties - ((match.number() + 1) % 2));
    }
    client.send(scope, result);
  }
}

} // namespace

void play_cup(server::season_client& client, CupCreate cup, std::chrono::sys_days sunday) {
  cup.set_league_name("Millbrook Trophy");
  enter_teams(cup);
  add_rounds(*cup.mutable_format(), sunday);
  client.send(scope, cup);
  FixtureListGet asked;
  asked.set_league(cup.league());
  asked.set_season(cup.season());
  for (uint32_t stage = 1; !client.failed(); ++stage) {
    client.wait();
    draw_cup_round(client, cup, stage);
    client.wait();
    if (stage > cup_rounds_played || client.failed())
      return;
    if (const auto list = client.read<FixtureList>(asked))
      play_round(client, *list);
    else
      client.fail(list.error());
  }
}

} // namespace touchline::demo
