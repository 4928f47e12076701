// Which match of a cup or of a division's play-offs each row of a file is.
#pragma once

#include "server/imports/planned_rows.hpp"

#include <span>
#include <vector>

namespace touchline::server {

struct knock_out_row {
  league::season_match match;
  team_keys teams;
  /// A cup's round from 1, or 0 if any round will do.
  uint32_t stage = 0;
};

/// For each row, the match of the same teams among `stored`, or null. Either team may be at home.
std::vector<const Fixture*> find_knock_outs(std::span<const knock_out_row> rows,
                                            std::span<const Fixture* const> stored,
                                            const SeasonRules& rules);

/// The matches that a cup's bracket has.
std::vector<const Fixture*> bracket_matches(const known_season& known);

/// Whether a match has the result that a row gives it.
bool has_result_of(const Fixture& match, const knock_out_row& row, const SeasonRules& rules);

/// Stands in for a row's match until the season has drawn it.
Fixture match_to_draw(const knock_out_row& row);

} // namespace touchline::server
