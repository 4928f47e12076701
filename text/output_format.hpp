// How a command prints its result.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace touchline {

/// How a command prints its result.
enum class output_format { text, json, csv };

/// The format of that name; nothing if there is none.
std::optional<output_format> format_named(std::string_view name);

/// A text as a field of CSV (RFC 4180). What a spreadsheet would take for a formula begins with an
/// apostrophe, which makes it text there.
std::string csv_field(const std::string& text);

} // namespace touchline
