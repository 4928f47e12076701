#include "server/shared/reads/team_manager_reads.hpp"

#include "actors/league/team_manager/team_room.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

namespace {

tl::expected<actors::TeamManagerState, refusal> stored_team_manager(entity_access& access,
                                                                    const std::string& pyramid) {
  const auto address = "team-manager/" + pyramid;
  if (const auto written = access.wait_for(address); !written)
    return tl::unexpected{written.error()};
  auto state = access.stored().state<actors::TeamManagerState>(address);
  if (!state)
    return refuse(UNAVAILABLE, league_unreadable());
  return std::move(*state);
}

} // namespace

tl::expected<LeagueSize, refusal> stored_league_size(entity_access& access,
                                                     const LeagueSizeGet& question) {
  const auto state = stored_team_manager(access, question.league());
  if (!state)
    return tl::unexpected{state.error()};
  const auto revision = access.revision();
  if (!revision)
    return tl::unexpected{revision.error()};
  header head;
  head.revision = *revision;
  return actors::league_size(*state, question, actors::team_limit(head));
}

tl::expected<Neighbours, refusal> stored_neighbours(entity_access& access,
                                                    const NeighbourList& question) {
  return stored_team_manager(access, question.league()).map([&question](const auto& state) {
    return actors::league_neighbours(state, question);
  });
}

} // namespace touchline::server
