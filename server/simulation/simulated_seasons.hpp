// Plays simulated seasons of one division in a league.
#pragma once

#include "server/imports/season_player.hpp"

#include <vector>

namespace touchline::server {

/// Plays seasons that are drawn from a seed, one after another, and stops at the first refusal.
/// What was recorded before, in this process or an earlier one, is not played again.
tl::expected<std::vector<played_season>, refusal> play_simulation(
  nodes::league_access& access, const nodes::configuration& config, const simulation& what,
  double pace, progress& display);

} // namespace touchline::server
