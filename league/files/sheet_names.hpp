#pragma once

// What the names of a workbook's sheets say about their matches.

#include "league/files/sheet_rows.hpp"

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

/// A sheet with matches.
struct match_sheet {
  sheet_layout layout;
  sheet_name name;
  sheet_rows rows{};
  /// For each match, whether another row has it too and is imported instead.
  std::vector<bool> is_repeat{};
};

/// Decides whether the name of each sheet gives a round or a competition, and labels its matches.
void label_sheets(std::span<match_sheet* const> sheets, interpretation& how,
                  std::vector<phrase>& notes);

/// A decision about a sheet, with all alternatives.
decision sheet_decision(const std::string& sheet, std::string_view value, basis why,
                        phrase reason = {});

/// The names in quotes, or the first few and how many more there are.
std::vector<phrase> quoted_sheets(const std::vector<std::string>& names);

} // namespace touchline::league
