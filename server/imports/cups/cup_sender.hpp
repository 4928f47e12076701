// Carries out the import of a cup, round by round.
#pragma once

#include "server/imports/cups/cup_matches.hpp"
#include "server/seasons/pace.hpp"
#include "server/seasons/progress.hpp"
#include "server/seasons/season_client.hpp"

#include <functional>
#include <string>

namespace touchline::nodes {

struct cup_import_tools {
  season_client& client;
  nodes::pace& pace;
  progress& display;
  /// May be empty. Once it returns true, no more results are sent.
  const std::function<bool()>& stop;
  /// As for `command_id`.
  std::string scope;
  /// The import's ID.
  std::string import;
};

/// Sends a plan and waits until all of it has taken effect. A refused draw or result is in the
/// report, as are the later matches that depend on it.
tl::expected<season_update, refusal> send_cup(cup_import_plan plan, cup_import_tools tools);

} // namespace touchline::nodes
