// Gives the matches of each sheet the round or competition that its name stands for.
#pragma once

#include "league/files/tables/sheet_names.hpp"
#include "league/files/tables/sheet_rows.hpp"

namespace touchline::league {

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
