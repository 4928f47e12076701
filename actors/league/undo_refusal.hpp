// The refusal of commands that race with rollover.undo.
#pragma once

#include "touchline/entity.hpp"

namespace touchline::actors {

/// For a season, or its match desk, that the league is holding.
inline refusal season_being_undone() {
  return {CONFLICT,
          phrase("season.being-undone",
                 "The start of the season is being undone, so nothing was saved. Reload the page "
                 "in a few seconds.")};
}

} // namespace touchline::actors
