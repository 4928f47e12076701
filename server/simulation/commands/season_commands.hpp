// The commands that play seasons. Each returns the exit status.
#pragma once

#include "nodes/access/common_options.hpp"
#include "server/imports/divisions/season_update.hpp"
#include "server/seasons/season_plan.hpp"
#include "server/shared/settings/pyramid_configuration.hpp"
#include "server/simulation/commands/season_guest.hpp"

#include <filesystem>
#include <string>

namespace touchline::server {

/// The options of a command that plays matches.
struct season_options : nodes::common_options {
  /// Matches per second at most; 0 for no limit.
  double pace = 0;
};

/// Plays the configured season and prints table and summary. `fresh` forgets what the data
/// directory holds.
int run_default_node(const season_options& options, bool fresh);

/// The same, and stays until the guest ends. A season that the guest ends early is no success: 130,
/// and nothing of it is lost.
int run_default_node(const season_options& options, bool fresh, const season_guest_start& let_in);

/// Plays the season of a file and prints its table.
int replay_season(const season_options& options, const std::filesystem::path& file,
                  const import_choice& choice);

/// Plays generated seasons.
int simulate_seasons(const season_options& options, const simulation& what);

/// Plays a pyramid of leagues; of `what`, the seasons and the seed.
int simulate_pyramid(const season_options& options, const pyramid_configuration& config,
                     const simulation& what);

} // namespace touchline::server
