#pragma once

// JSON as a table: football.json, Touchline's own fixture lists, and other lists of matches.

#include "league/files/formats/text_table.hpp"

#include <string_view>

#include <tl/expected.hpp>

namespace touchline::league {

/// Whether a text begins like a JSON document.
bool is_json(std::string_view text);

/// Reads a JSON document, or JSON Lines, as a table with a row for each match.
/// @returns the table, or an error without the file's name. A syntax error has a `line`.
tl::expected<text_table, import_error> read_json_table(std::string_view text);

} // namespace touchline::league
