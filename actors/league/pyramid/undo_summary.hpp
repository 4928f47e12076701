// The answer to rollover.undo and to its preview.
#pragma once

#include "messages/league/competitions/rollover_undo.hpp"
#include "messages/league/competitions/seasons.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

/// Says what is discarded with the `removed` seasons, and what is kept.
RolloverUndone undo_summary(const RolloverUndo& request, const std::string& next_season,
                            const std::vector<const SeasonContents*>& removed);

} // namespace touchline::actors
