// A transaction's payer and reference, for people to read and for recognising it again.
#pragma once

#include "league/files/formats/text_table.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace touchline::league::bank {

/// Valid UTF-8 of at most `max_bank_text_bytes`, with single spaces and no hidden characters.
std::string display_text(std::string_view text);

/// The cells in these columns, without repetitions.
std::string transaction_text(const table_row& row, std::span<const std::size_t> texts,
                             std::span<const std::size_t> comments);

/// The parts of the row's texts that survive a spreadsheet program and a change of encoding.
/// Stored hashes depend on the result.
std::string lasting_text(const table_row& row, std::span<const std::size_t> texts);

} // namespace touchline::league::bank
