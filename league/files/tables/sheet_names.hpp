#pragma once

// What the names of a workbook's sheets say about their matches.

#include "league/files/season_label.hpp"

#include <cstdint>

namespace touchline::league {

enum class sheet_sense : std::uint8_t { unknown, round, stage, league, cup, group, category };

/// A sheet's name, taken apart.
struct sheet_name {
  /// Without the season and words such as "Results": "Division 1". Empty for "Fixtures 2026".
  std::string label;
  std::optional<season_label> season;
  sheet_sense sense = sheet_sense::unknown;
  /// It is called "Old copy" or the like.
  bool is_spare = false;
};

sheet_name read_sheet_name(std::string_view text);

} // namespace touchline::league
