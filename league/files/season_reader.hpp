#pragma once

// Whatever file somebody has: what it is follows from what is in it, not from its name.

#include "league/files/season_file.hpp"
#include "league/files/tables/point_decisions.hpp"

#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

/// What a file holds.
struct file_contents {
  std::string format;               ///< "football.json", "CSV", "Football.TXT", "XLSX"
  std::vector<season_file> seasons; ///< at least one
  /// Points that the league took or gave; only of a file with one season.
  std::vector<point_decision> points = {};
  /// JSON is always UTF-8, so such a file may be damaged. Its encoding has been guessed.
  bool is_json_without_utf8 = false;
};

/// Reads the seasons of a file: football.json, Football.TXT, CSV of any kind, XLSX, a table that
/// was copied from somewhere, or what Touchline itself writes.
/// @param bytes at most max_season_file_bytes
/// @param file_name with or without folders; it tells what the file does not
/// @param how what the caller says; receives the choices, questions and rows, also after an error
tl::expected<file_contents, import_error> read_seasons(std::string_view bytes,
                                                       std::string_view file_name,
                                                       interpretation& how);

/// The same for a caller that does not show the interpretation.
inline tl::expected<file_contents, import_error> read_seasons(std::string_view bytes,
                                                              std::string_view file_name,
                                                              const reading_choice& choice) {
  interpretation how{choice};
  return read_seasons(bytes, file_name, how);
}

} // namespace touchline::league
