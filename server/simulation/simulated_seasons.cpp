#include "server/simulation/simulated_seasons.hpp"

#include "actors/league/season_rules.hpp"
#include "server/imports/planned_rows.hpp"

#include <map>

namespace touchline::server {

namespace {

/// Creates the teams and the fixture list, and returns the list as the league has it.
tl::expected<FixtureList, refusal> open_season(season_client& client, const season_plan& plan) {
  const auto teams = client.read_about<Teams, TeamList>(plan.league);
  if (!teams && teams.error().code != NOT_FOUND)
    return tl::unexpected{teams.error()};
  // The teams of a season that exists may have left the league since.
  auto members = client.read_about<FixtureList, FixtureListGet>(plan.league, plan.season)
                   .value_or(FixtureList{})
                   .teams();
  members.MergeFrom(teams.value_or(Teams{}).teams());
  for (auto team : plan.teams) {
    team.set_league(plan.league);
    if (!actors::index_of_team(members, team.team()))
      client.send(plan.season, std::move(team));
  }
  client.wait();
  auto list = plan.fixtures;
  list.set_league(plan.league);
  list.set_season(plan.season);
  list.set_league_name(plan.league_name);
  client.send(plan.season, std::move(list));
  return client.finish().and_then(
    [&] { return client.read_about<FixtureList, FixtureListGet>(plan.league, plan.season); });
}

/// The results that are not recorded yet. Refuses if a recorded result differs from the plan's.
tl::expected<season_update, refusal> open_results(const season_plan& plan,
                                                  const FixtureList& list) {
  season_update out;
  out.league = plan.league;
  out.season = out.scope = plan.season;
  out.league_name = plan.league_name;
  std::map<team_keys, Fixture> stored;
  for (const auto& x : list.fixtures())
    if (auto& match = stored[{x.home(), x.away()}]; !match.has_score()) {
      match = x;
      out.report.known_results += x.has_score() ? 1U : 0U;
    }
  std::map<team_keys, std::string> dates;
  for (const auto& x : plan.fixtures.fixtures())
    dates[{x.home(), x.away()}] = x.date();
  for (auto& x : plan.results(list)) {
    const auto& match = stored[{x.home(), x.away()}];
    if (auto wrong = match.has_score() ? check_recorded(match, x) : std::nullopt)
      return tl::unexpected{*wrong};
    if (match.state() == POSTPONED)
      x.set_date(dates[{x.home(), x.away()}]);
    if (!match.has_score() && match.state() != VOID)
      out.commands.push_back({x, x.home() + ' ' + actors::score_text(x.score()) + ' ' + x.away()});
  }
  return out;
}

tl::expected<played_season, refusal> play_season(const season_plan& plan,
                                                 const sending_tools& tools) {
  auto results = prepare_league(tools.client, plan.season, plan)
                   .and_then([&] { return open_season(tools.client, plan); })
                   .and_then([&](const FixtureList& list) { return open_results(plan, list); });
  if (!results)
    return tl::unexpected{results.error()};
  played_season out;
  out.played_now = static_cast<uint32_t>(results->commands.size());
  out.recorded_before = results->report.known_results;
  return send_plan(*results, tools).and_then([&] {
    return with_table(tools.client, *results, out);
  });
}

} // namespace

tl::expected<std::vector<played_season>, refusal> play_simulation(
  nodes::league_access& access, const nodes::configuration& config, const simulation& what,
  double pace, progress& display) {
  season_client client{access};
  server::pace limit{pace};
  auto begun = client.read<FixtureList>(first_season_of(what));
  auto model = choose_model(
    what, begun.map([](const FixtureList& x) { return x.rules().simulation_model(); }));
  if (!model)
    return tl::unexpected{model.error()};
  simulated_league league{{what.teams, what.seasons, what.seed, *model},
                          league_settings_of(config).sponsors};
  std::vector<played_season> seasons;
  for (uint32_t i = 0; i < what.seasons; ++i) {
    auto plan = league.plan(i, seasons.empty() ? LeagueTable{} : seasons.back().table);
    plan.rules = league_settings_of(config).rules;
    auto season = play_season(plan, {client, limit, display, {}});
    if (!season)
      return tl::unexpected{season.error()};
    seasons.push_back(std::move(*season));
  }
  return seasons;
}

} // namespace touchline::server
