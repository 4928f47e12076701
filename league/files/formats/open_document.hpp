#pragma once

// Spreadsheets as LibreOffice saves them unless it is told otherwise: ODS.

#include "league/files/formats/text_table.hpp"

#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

/// Whether bytes are such a spreadsheet: it names its type at the beginning of its archive.
bool is_open_document(std::string_view bytes) noexcept;

/// Reads the sheets as read_workbook() does.
tl::expected<std::vector<text_table>, phrase> read_open_document(std::string_view bytes,
                                                                 bool is_exact = false);

} // namespace touchline::league
