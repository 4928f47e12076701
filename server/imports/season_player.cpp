#include "server/imports/season_player.hpp"

#include "actors/league/season_rules.hpp"
#include "league/files/season_label.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/values.hpp"

#include <map>
#include <set>

namespace touchline::nodes {

season_player::season_player(league_access& access, double per_second, progress& display,
                             std::function<bool()> stop)
  : access_{access},
    client_{access},
    pace_{per_second},
    display_{display},
    stop_{std::move(stop)} {}

template <class Message>
void season_player::send(const season_plan& plan, Message message, std::function<void()> accepted) {
  message.set_league(plan.league);
  client_.send(plan.season, std::move(message), std::move(accepted));
}

tl::expected<played_season, refusal> season_player::play(const season_plan& plan) {
  if (auto done = create_sponsors(plan); !done)
    return tl::unexpected{done.error()};
  if (auto done = create_teams(plan); !done)
    return tl::unexpected{done.error()};
  auto list = open_season(plan);
  if (!list)
    return tl::unexpected{list.error()};
  played_season result;
  if (auto done = play_matches(plan, *list, result); !done)
    return tl::unexpected{done.error()};
  if (auto done = client_.settle(); !done)
    return tl::unexpected{done.error()};
  LeagueTableGet table;
  table.set_league(plan.league);
  table.set_season(plan.season);
  auto rows = client_.read<LeagueTable>(std::move(table));
  SponsorList deals;
  deals.set_league(plan.league);
  auto sponsors = client_.read<Sponsors>(std::move(deals));
  if (!rows || !sponsors)
    return tl::unexpected{rows ? sponsors.error() : rows.error()};
  result.table = std::move(*rows);
  result.sponsors = std::move(*sponsors);
  return result;
}

tl::expected<void, refusal> season_player::create_sponsors(const season_plan& plan) {
  for (auto message : plan.sponsors) {
    message.set_league(plan.league);
    client_.post(plan.season, std::move(message), [this](const answer& reply) {
      // A league that has played before has its sponsors.
      if (!reply.ok() && reply.code != ALREADY_EXISTS)
        client_.fail({reply.code, reply.text});
    });
  }
  return client_.finish();
}

tl::expected<void, refusal> season_player::create_teams(const season_plan& plan) {
  TeamList query;
  query.set_league(plan.league);
  auto known = client_.read<Teams>(std::move(query));
  if (!known && known.error().code != NOT_FOUND)
    return tl::unexpected{known.error()};
  if (!known || known->rules().SerializeAsString() != plan.rules.SerializeAsString()) {
    LeagueConfigure message;
    *message.mutable_rules() = plan.rules;
    send(plan, std::move(message));
  }
  std::set<std::string> members;
  if (known)
    for (auto& x : known->teams())
      members.insert(x.team());
  // Teams of a season that exists are there already; some may have left the league since.
  FixtureListGet season;
  season.set_league(plan.league);
  season.set_season(plan.season);
  if (known)
    if (auto list = client_.read<FixtureList>(std::move(season)))
      for (auto& x : list->teams())
        members.insert(x.team());
  for (auto& x : plan.teams)
    if (!members.contains(x.team()))
      send(plan, x);
  return client_.finish();
}

tl::expected<FixtureList, refusal> season_player::open_season(const season_plan& plan) {
  auto message = plan.fixtures;
  message.set_season(plan.season);
  message.set_league_name(plan.league_name);
  send(plan, std::move(message));
  if (auto done = client_.finish(); !done)
    return tl::unexpected{done.error()};
  FixtureListGet query;
  query.set_league(plan.league);
  query.set_season(plan.season);
  return client_.read<FixtureList>(std::move(query));
}

tl::expected<std::vector<ResultCreate>, refusal> season_player::open_results(
  const season_plan& plan, const FixtureList& list, played_season& out) {
  std::map<std::pair<std::string, std::string>, const Fixture*> recorded;
  for (auto& x : list.fixtures())
    if (x.has_score())
      recorded[{x.home(), x.away()}] = &x;
  // The league has said that these are not played any more, or not on their day.
  std::map<std::pair<std::string, std::string>, FixtureState> decided;
  for (auto& x : list.fixtures())
    if (x.state() == VOID || x.state() == POSTPONED)
      decided[{x.home(), x.away()}] = x.state();
  std::map<std::pair<std::string, std::string>, std::string> days;
  for (auto& x : plan.fixtures.fixtures())
    days[{x.home(), x.away()}] = x.date();
  std::vector<ResultCreate> open;
  for (auto& x : plan.results(list)) {
    auto at = recorded.find({x.home(), x.away()});
    auto state = decided.find({x.home(), x.away()});
    if (at == recorded.end() && state != decided.end()) {
      if (state->second == VOID)
        continue;
      x.set_date(days[{x.home(), x.away()}]);
    }
    if (at == recorded.end())
      open.push_back(std::move(x));
    else if (auto wrong = check_recorded(*at->second, x))
      return tl::unexpected{*wrong};
  }
  out.recorded_before = static_cast<uint32_t>(recorded.size());
  return open;
}

tl::expected<void, refusal> season_player::play_matches(const season_plan& plan,
                                                        const FixtureList& list,
                                                        played_season& out) {
  auto open = open_results(plan, list, out);
  if (!open)
    return tl::unexpected{open.error()};
  auto total = out.recorded_before + static_cast<uint32_t>(open->size());
  display_.begin(league::season_title(plan.league_name, plan.season), total, out.recorded_before);
  pace_.begin();
  for (auto& x : *open) {
    auto label = x.home() + ' ' + actors::score_text(x.score()) + ' ' + x.away();
    // Shows each match as it is played rather than when the window is full.
    if (pace_.is_bounded())
      client_.wait();
    auto is_told_to_stop = [this] { return stop_ && stop_(); };
    pace_.wait(out.played_now, [&] { return access_.failure().has_value() || is_told_to_stop(); });
    if (is_told_to_stop()) {
      client_.wait();
      client_.fail({UNAVAILABLE, "The season was stopped. Run the same command again to resume."});
    }
    if (client_.failed())
      break;
    x.set_season(plan.season);
    send(plan, std::move(x), [this, label] { display_.advance(label); });
    if (client_.failed())
      break;
    ++out.played_now;
  }
  auto done = client_.finish();
  display_.end();
  return done;
}

tl::expected<std::vector<played_season>, refusal> play_simulation(league_access& access,
                                                                  const configuration& config,
                                                                  const simulation& what,
                                                                  double pace, progress& display) {
  season_player player{access, pace, display};
  auto begun = season_client{access}.read<FixtureList>(first_season_of(what));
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
    auto season = player.play(plan);
    if (!season)
      return tl::unexpected{season.error()};
    seasons.push_back(std::move(*season));
  }
  return seasons;
}

} // namespace touchline::nodes
