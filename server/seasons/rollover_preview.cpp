#include "server/seasons/rollover_preview.hpp"

#include "actors/club_manager/club_manager.pb.h"
#include "actors/fixture_manager/division.hpp"
#include "actors/pyramid/league_description.hpp"
#include "actors/pyramid/league_task.hpp"
#include "actors/pyramid/rollover_input.hpp"
#include "actors/team_manager/divisions.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/client/written_records.hpp"
#include "nodes/records/stored_state.hpp"

namespace touchline::nodes {

namespace {

/// Gives an empty state for an entity that cannot be read, and remembers why.
class preview_reader {
public:
  explicit preview_reader(league_access& access) : access_{access} {}

  template <class State>
  State read(const std::string& kind, const std::string& key) {
    const auto address = kind + '/' + key;
    front::wait_for_records(access_, address);
    auto state = read_state_of<State>(access_.store(), address);
    if (!state && !failure)
      failure = refusal{UNAVAILABLE, "The league cannot be read at the moment. " + state.error()};
    return std::move(state).value_or(State{});
  }

  TeamDirectory directory(const std::string& pyramid) {
    return actors::team_directory(read<actors::TeamManagerState>("team-manager", pyramid), pyramid);
  }

  actors::LeagueFacts facts(const League& league, const std::string& season) {
    actors::LeagueFacts facts;
    *facts.add_directories() = directory(league.pyramid());
    for (const auto& key : actors::joined_pyramids(league))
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
  league_access& access_;
};

} // namespace

tl::expected<RolloverPlan, refusal> preview_rollover(league_access& access,
                                                     const RolloverRequest& request) {
  for (const auto& wrong : {check_key("The league's key", request.pyramid()),
                            check_key("The season's key", request.season())})
    if (wrong)
      return refuse(INVALID_ARGUMENT, *wrong);
  preview_reader reader{access};
  auto state = reader.read<actors::PyramidState>("pyramid", request.pyramid());
  // A preview need not wait for another change.
  state.clear_task();
  if (auto wrong = actors::check_can_start(state, request.pyramid()))
    return tl::unexpected{*wrong};
  const auto league = actors::league_of(state, request.pyramid());
  const auto facts = reader.facts(league, request.season());
  if (reader.failure)
    return tl::unexpected{*reader.failure};
  return actors::input_for_league(league, facts, request).and_then(actors::plan_rollover);
}

} // namespace touchline::nodes
