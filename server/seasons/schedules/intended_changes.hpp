// What the `changes` and `draw` of a rearrangement would do to a season's matches.
#pragma once

#include "messages/league/matches/schedules.hpp"
#include "messages/runtime/error.hpp"
#include "touchline/entity_access.hpp"

#include <tl/expected.hpp>

#include <vector>

namespace touchline::server {

struct intended_changes {
  /// The matches that `changes` would change.
  std::vector<ChangedMatch> changed{};
  /// The matches that `draw` would add or change. They have only `league` and `after`.
  std::vector<ChangedMatch> drawn{};
};

/// Asks the competitions for previews, and passes on their refusals. Nothing is stored. Blocks.
tl::expected<intended_changes, refusal> preview_intended(entity_access& access,
                                                         const LeagueSeason& season,
                                                         const RearrangeRequest& asked);

} // namespace touchline::server
