#pragma once

// Workbooks of spreadsheet programs: XLSX, as Excel, LibreOffice and Numbers read and save it.

#include "league/files/formats/text_table.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

/// Whether bytes are a ZIP archive, which a workbook is.
bool is_workbook(std::string_view bytes) noexcept;

/// Reads the sheets of a workbook. Days become YYYY-MM-DD and times HH:MM, whatever format the
/// cells have. Other numbers are rounded as their format shows them, unless `is_exact`.
/// @returns the sheets in their order, or what is wrong, as one sentence without the file's name
tl::expected<std::vector<text_table>, phrase> read_workbook(std::string_view bytes,
                                                            bool is_exact = false);

/// What the cells of a column are. Text is never a formula, whatever it begins with.
enum class cell_kind : std::uint8_t { text, number, day, time, money };

/// A column of a sheet that is written.
struct sheet_column {
  std::string heading;
  cell_kind kind = cell_kind::text;
  int width = 10; ///< in characters
};

/// A workbook with one sheet: the headings stay in sight, and can be filtered by. A cell that is
/// not what its column is, such as an empty one, is written as text. The same content gives the
/// same bytes.
std::string write_workbook(const std::string& sheet, std::span<const sheet_column> columns,
                           std::span<const std::vector<std::string>> rows);

} // namespace touchline::league
