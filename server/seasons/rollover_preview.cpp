#include "server/seasons/rollover_preview.hpp"

#include "actors/league/club_manager/club_manager.pb.h"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/pyramid/league_task.hpp"
#include "actors/league/pyramid/rollover_input.hpp"
#include "actors/league/pyramid/rollover_plan.hpp"
#include "actors/league/team_manager/divisions.hpp"
#include "messages/league/field_names.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

namespace {

/// Gives an empty state for an entity that cannot be read, and remembers why.
class preview_reader {
public:
  explicit preview_reader(const state_source& states) : states_{states} {}

  template <class State>
  State read(const std::string& kind, const std::string& key) {
    const auto bytes = states_(kind + '/' + key);
    State state;
    if (!bytes || !state.ParseFromString(*bytes))
      failure = refusal{UNAVAILABLE, league_unreadable()};
    return state;
  }

  TeamDirectory directory(const std::string& pyramid) {
    return actors::team_directory(read<actors::TeamManagerState>("team-manager", pyramid), pyramid);
  }

  actors::LeagueFacts facts(const League& league, const std::string& season) {
    actors::LeagueFacts facts;
    *facts.add_directories() = directory(league.pyramid());
    for (const auto& key : actors::member_pyramids(league))
      if (read<actors::PyramidState>("pyramid", key).league().joined_to() == league.pyramid())
        *facts.add_directories() = directory(key);
    if (league.settings().separate_club_teams())
      *facts.mutable_clubs()
        = read<actors::ClubManagerState>("club-manager", league.pyramid()).clubs();
    for (;;) {
      const auto missing = actors::missing_outcomes(league, season, facts);
      if (missing.empty())
        return facts;
      for (const auto& x : missing)
        *facts.add_outcomes() = actors::division_outcome(
          read<actors::FixtureManagerState>("fixture-manager", x.league + '/' + x.season), x.league,
          x.season);
    }
  }

  std::optional<refusal> failure;

private:
  const state_source& states_;
};

} // namespace

tl::expected<RolloverPlan, refusal> plan_from_states(const state_source& states,
                                                     const RolloverRequest& request) {
  for (const auto& wrong : {check_key(field_names::league_key, request.pyramid()),
                            check_key(field_names::season_key, request.season())})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  preview_reader reader{states};
  auto state = reader.read<actors::PyramidState>("pyramid", request.pyramid());
  // A preview need not wait for another change.
  state.clear_task();
  if (auto wrong = actors::check_can_start(state, request.pyramid()))
    return tl::unexpected{*wrong};
  const auto league = actors::league_of(state, request.pyramid());
  const auto facts = reader.facts(league, request.season());
  if (reader.failure)
    return tl::unexpected{*reader.failure};
  return actors::input_for_league(league, facts, request).and_then(actors::preview_plan);
}

tl::expected<RolloverPlan, refusal> preview_rollover(entity_access& access,
                                                     const RolloverRequest& request) {
  tl::expected<void, refusal> written;
  const auto stored = [&](const std::string& address) -> tl::expected<std::string, std::string> {
    if (written)
      written = access.wait_for(address);
    if (!written)
      return tl::unexpected{written.error().text.text()};
    return access.stored().state_bytes(address).map_error(
      [](const refusal& why) { return why.text.text(); });
  };
  auto plan = plan_from_states(stored, request);
  return written.and_then([&plan] { return std::move(plan); });
}

} // namespace touchline::server
