// Sends the plan of an import, an undo or a simulated season, for divisions and cups alike.
#pragma once

#include "server/imports/import_plan.hpp"
#include "server/shared/reads/season_client.hpp"
#include "server/shared/terminal/pace.hpp"
#include "server/shared/terminal/progress.hpp"

#include <functional>
#include <string>

namespace touchline::server {

struct sending_tools {
  season_client& client;
  server::pace& pace;
  progress& display;
  /// May be empty. Once it returns true, no more results are sent.
  std::function<bool()> stop;
};

/// What the league has of a season and its teams.
tl::expected<known_season, refusal> read_known_season(season_client& client,
                                                      const std::string& league,
                                                      const std::string& season);

/// Sends every step of a plan, and waits until all of it has taken effect. The report then says
/// what happened, including the single commands that were refused.
tl::expected<void, refusal> send_plan(season_update& plan, const sending_tools& tools);

} // namespace touchline::server
