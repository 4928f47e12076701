// Decides whether a competition is a cup or has tables, and which matches belong to which.
#pragma once

#include "league/cup_files/cup_stages.hpp"
#include "league/files/season_parts.hpp"

#include <optional>
#include <span>
#include <string_view>

namespace touchline::league {

/// One season of a competition, sorted into its stages.
struct competition_stages {
  /// Set for a cup, whose `parts` are then ignored.
  std::optional<cup_stages> cup;
  /// The caller drops a match that is in none of the parts, so record it with skip_row().
  season_parts parts;
};

/// Decides the topics `kind` and `stage`. Not called for Touchline's own exports.
/// @param unpaired matches with a bye or an unknown team, whose rows are already skipped
/// @param name of the competition, without the season
competition_stages find_stages(std::span<const named_match> matches,
                               std::span<const named_match> unpaired, std::string_view name,
                               interpretation& how);

} // namespace touchline::league
