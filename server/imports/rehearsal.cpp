#include "server/imports/rehearsal.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_manager.hpp"
#include "server/shared/formats/schedule_phrases.hpp"
#include "touchline/entity_access.hpp"

#include <set>

namespace touchline::server {

namespace {

template <class State>
tl::expected<State, refusal> state_at(entity_access& access, const std::string& address) {
  if (const auto written = access.wait_for(address); !written)
    return tl::unexpected{written.error()};
  if (const auto last = access.stored().last_position(address); last && *last == 0)
    return State{};
  return access.stored().state<State>(address).map_error([](const auto&) {
    return refusal{UNAVAILABLE, league_unreadable()};
  });
}

} // namespace

tl::expected<actors::TeamManagerState, refusal> read_team_manager(entity_access& access,
                                                                  const std::string& pyramid) {
  return state_at<actors::TeamManagerState>(access, "team-manager/" + pyramid);
}

tl::expected<actors::FixtureManagerState, refusal> read_season_state(entity_access& access,
                                                                     const std::string& league,
                                                                     const std::string& season) {
  return state_at<actors::FixtureManagerState>(access, "fixture-manager/" + league + '/' + season)
    .map(actors::with_typed_causes);
}

std::optional<refusal> rehearse_opening(const season_update& plan,
                                        actors::FixtureManagerState& season) {
  const auto rehearse = [&]<class Message>(Message message) -> std::optional<refusal> {
    message.set_league(plan.league);
    message.set_season(plan.season);
    if constexpr (std::is_same_v<Message, ImportRecord>)
      if (!message.undone())
        return std::nullopt;
    const auto made = actors::fixture_manager::decide(season, message, {});
    if (!made)
      return made.error();
    for (const auto& event : made->events)
      actors::fixture_manager::apply(season, event);
    return std::nullopt;
  };
  std::set<std::string> tried;
  for (const auto& x : plan.opening) {
    // Each addition copies the season, and can be refused only because of its teams.
    if (const auto* added = std::get_if<FixtureAdd>(&x); added != nullptr
                                                         && !tried.insert(added->home()).second
                                                         && !tried.insert(added->away()).second)
      continue;
    if (auto wrong = std::visit(rehearse, x))
      return wrong;
  }
  return std::nullopt;
}

std::optional<refusal> rehearse_teams(const season_update& plan,
                                      const actors::TeamManagerState& league) {
  for (auto team : plan.teams) {
    const auto* other = actors::find_team_named(league, team.name());
    other = other != nullptr ? other : actors::find_team(league, team.team());
    if (other == nullptr)
      continue;
    team.set_league(plan.league);
    if (const auto made = actors::team_manager::decide(league, team, {});
        !made && made.error().code == ALREADY_EXISTS)
      return refusal{
        CONFLICT,
        phrase("import.team-elsewhere",
               "{name} cannot be added to {division, division}, because {team} play in {actual, "
               "division}. Move them first, or give the team another name in the file.",
               {{"name", team.name()},
                {"division", plan.league},
                {"team", other->name()},
                {"actual", other->league()}})};
  }
  return std::nullopt;
}

} // namespace touchline::server
