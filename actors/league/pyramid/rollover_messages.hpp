// The messages that carry out a rollover plan.
#pragma once

#include "actors/league/pyramid/rollover_plan.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/matches/fixtures.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

/// A team's registration moves to another division of the same league, or out of it.
struct registration_move {
  std::string team;
  std::string from_league;
  /// Empty when it leaves.
  std::string to_league;
  uint32_t position = 0;
  /// It is sent as team.relegate, else as team.promote.
  bool goes_down = false;
};

/// Sends team.relegate or team.promote through `out.send`. With a `pyramid`, the team must be
/// registered and that league receives a confirmation.
template <class Sender>
void send_move(const registration_move& move, const std::string& season, const std::string& pyramid,
               Sender& out) {
  const auto send = [&](auto message) {
    message.set_league(move.from_league);
    message.set_season(season);
    message.set_team(move.team);
    message.set_position(move.position);
    message.set_to_league(move.to_league);
    message.set_pyramid(pyramid);
    message.set_may_be_unknown(pyramid.empty());
    out.send(std::move(message));
  };
  if (move.goes_down)
    send(TeamRelegate{});
  else
    send(TeamPromote{});
}

/// The moves of a plan, except those of teams that are carried from a joined league.
std::vector<registration_move> registration_moves(const rollover_input& input,
                                                  const RolloverPlan& plan);

/// The requests for the fixture lists of the divisions that have teams. Each is checked as its
/// season will check it, so that all of them start, or none.
tl::expected<std::vector<FixtureListGenerate>, refusal> fixture_lists(
  const rollover_input& input, const RolloverPlan& plan, const RolloverConfirm& confirmation,
  const header& head);

/// The answer to the command.
Changes rollover_summary(const RolloverPlan& plan);

} // namespace touchline::actors
