#include "server/shared/reads/team_manager_reads.hpp"

#include "actors/league/team_manager/team_room.hpp"
#include "nodes/access/membership_report.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"
#include "nodes/records/stored_state.hpp"
#include "server/shared/formats/schedule_phrases.hpp"

namespace touchline::server {

namespace {

tl::expected<actors::TeamManagerState, refusal> stored_team_manager(nodes::league_access& access,
                                                                    const std::string& pyramid) {
  const auto address = "team-manager/" + pyramid;
  if (const auto written = access.wait_for(address); !written)
    return tl::unexpected{written.error()};
  auto state = nodes::read_state_of<actors::TeamManagerState>(access.store(), address);
  if (!state)
    return refuse(UNAVAILABLE, league_unreadable());
  return std::move(*state);
}

/// Only a node's own router knows the revision.
tl::expected<uint32_t, refusal> revision_of_cluster(nodes::league_access& access) {
  auto* connected = dynamic_cast<nodes::cluster_access*>(&access);
  if (!connected)
    return access.routes().revisions().application;
  return nodes::read_map(*connected).map(cluster::finished_revision);
}

} // namespace

tl::expected<LeagueSize, refusal> stored_league_size(nodes::league_access& access,
                                                     const LeagueSizeGet& question) {
  const auto state = stored_team_manager(access, question.league());
  if (!state)
    return tl::unexpected{state.error()};
  const auto revision = revision_of_cluster(access);
  if (!revision)
    return tl::unexpected{revision.error()};
  header head;
  head.revision = *revision;
  return actors::league_size(*state, question, actors::team_limit(head));
}

tl::expected<Neighbours, refusal> stored_neighbours(nodes::league_access& access,
                                                    const NeighbourList& question) {
  return stored_team_manager(access, question.league()).map([&question](const auto& state) {
    return actors::league_neighbours(state, question);
  });
}

} // namespace touchline::server
