#pragma once

// Which of a file's tables are read.

#include "league/files/tables/sheet_layout.hpp"

namespace touchline::league {

/// Records the sheets that are skipped, and notes those among them that have matches.
class skipped_sheets {
public:
  /// @param why `certain` if the sheet has no matches
  void add(const std::string& sheet, phrase reason, basis why, interpretation& how);

  std::vector<phrase> notes() const;

private:
  std::map<phrase, std::vector<std::string>> by_reason_;
};

/// Whether the caller says that the sheet is to be read.
bool is_sheet_wanted(const sheet_layout& sheet, const interpretation& how);

/// The layouts of the tables to read, which point into `tables`. If none has matches, the likeliest
/// is returned, so that the caller learns what it lacks.
std::vector<sheet_layout> choose_sheets(std::vector<text_table>& tables, skipped_sheets& skipped,
                                        std::vector<phrase>& notes, interpretation& how);

} // namespace touchline::league
