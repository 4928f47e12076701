#include "server/imports/season_player.hpp"

namespace touchline::server {

tl::expected<void, refusal> prepare_league(season_client& client, const std::string& scope,
                                           const season_plan& plan) {
  for (auto message : plan.sponsors) {
    message.set_league(plan.league);
    client.post(scope, std::move(message), [&client](const answer& reply) {
      // A league that has played before has its sponsors.
      if (!reply.ok() && reply.code != ALREADY_EXISTS)
        client.fail({reply.code, reply.text});
    });
  }
  const auto known
    = client.finish().and_then([&] { return client.read_about<Teams, TeamList>(plan.league); });
  if (!known && known.error().code != NOT_FOUND)
    return tl::unexpected{known.error()};
  if (known && known->rules().SerializeAsString() == plan.rules.SerializeAsString())
    return {};
  LeagueConfigure message;
  message.set_league(plan.league);
  *message.mutable_rules() = plan.rules;
  client.send(scope, std::move(message));
  return client.finish();
}

tl::expected<played_season, refusal> with_table(season_client& client, const season_update& plan,
                                                played_season played) {
  auto table = client.read_about<LeagueTable, LeagueTableGet>(plan.league, plan.season);
  auto sponsors = client.read_about<Sponsors, SponsorList>(plan.league);
  if (!table || !sponsors)
    return tl::unexpected{table ? sponsors.error() : table.error()};
  played.table = std::move(*table);
  played.sponsors = std::move(*sponsors);
  return played;
}

} // namespace touchline::server
