#include "bench/cluster/result_load.hpp"

#include "actors/runtime/client.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/accounts.hpp"
#include "messages/runtime/feed_key.hpp"
#include "messages/runtime/subscriptions.hpp"

namespace touchline::bench {

namespace {

constexpr int64_t flow_patience_ms = 60'000;
constexpr auto season = "2026-27";

std::string result_league(uint32_t number) {
  return "results-" + std::to_string(number);
}

void must_succeed(const answer& x) {
  if (!x.ok())
    give_up(x.text);
}

void finish_flows(actors::client& client, nodes::cluster_access& access) {
  client.finish();
  if (!access.settle(flow_patience_ms))
    give_up("The flows did not end within a minute.");
}

} // namespace

result_load::result_load(trial_cluster& cluster, uint32_t league_count, uint32_t teams)
  : cluster_{cluster},
    leagues_{league_count},
    teams_{teams} {
  auto& access = cluster_.access();
  actors::client client{access.system(), access.routes(), actors::system_clock()};
  std::vector<FixtureListGenerate> lists(leagues_);
  for (uint32_t league = 0; league < leagues_; ++league) {
    auto& list = lists[league];
    list.set_league(result_league(league));
    list.set_league_name("League " + std::to_string(league));
    list.set_season(season);
    list.set_start("2026-08-01");
    list.set_end("2027-05-31");
    for (uint32_t number = 0; number < teams_; ++number) {
      TeamCreate team;
      team.set_league(list.league());
      team.set_team("team-" + std::to_string(number));
      team.set_name("Team " + std::to_string(number));
      auto& named = *list.add_teams();
      named.set_team(team.team());
      named.set_name(team.name());
      client.post("create/" + std::to_string(league * teams_ + number), team, must_succeed);
    }
  }
  finish_flows(client, access);
  for (const auto& list : lists)
    client.post("generate/" + list.league(), list, must_succeed);
  finish_flows(client, access);
}

void result_load::subscribe() {
  auto& access = cluster_.access();
  actors::client client{access.system(), access.routes(), actors::system_clock()};
  AccountCreate owner;
  owner.set_account("subscriber");
  owner.set_name("Subscriber");
  owner.set_role(VIEWER);
  must_succeed(client.ask("subscriber", owner));
  for (uint32_t league = 0; league < leagues_; ++league) {
    SubscriptionCreate x;
    x.set_feed(feed_key(result_league(league)));
    x.mutable_subscription()->set_name("results");
    x.mutable_subscription()->set_owner(owner.account());
    client.post("subscribe/" + std::to_string(league), std::move(x), must_succeed);
  }
  finish_flows(client, access);
}

load_figures result_load::measure(size_t clients, steady::duration duration) {
  auto& access = cluster_.access();
  actors::client client{
    access.system(), access.routes(), actors::system_clock(), {.window = clients}};
  load_watch watch;
  for (const auto end = steady::now() + duration; steady::now() < end && sent_ < matches();
       ++sent_) {
    while (client.in_flight() >= clients)
      client.wait();
    ResultCreate result;
    result.set_league(result_league(sent_ % leagues_));
    result.set_season(season);
    result.set_number(sent_ / leagues_ + 1);
    result.mutable_score()->set_home(sent_ % 5);
    result.mutable_score()->set_away(sent_ % 3);
    client.post("result/" + std::to_string(sent_), std::move(result),
                [&watch, sent = steady::now()](const answer& x) {
                  x.ok() ? watch.acknowledged(sent) : watch.failed(x.text);
                });
  }
  finish_flows(client, access);
  return watch.figures();
}

} // namespace touchline::bench
