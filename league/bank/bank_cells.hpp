// The values in a bank statement's cells: amounts, currencies, dates and known words.
#pragma once

#include "league/files/dates/written_day.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::league::bank {

/// An amount as it is written.
struct written_amount {
  std::string whole{};    ///< digits
  std::string fraction{}; ///< digits
  char mark = '\0';       ///< the point or comma between them
  int sign = 0;           ///< 0 if none is written
  std::string currency{}; ///< as from read_currency()

  /// Whether the mark could also separate thousands, as in "1.200".
  bool is_ambiguous() const;
  /// The signed value, unless it is too large or has too many decimals.
  std::optional<std::int64_t> minor_units(int decimals) const;
};

/// Reads `-1,200.50`, `1.200,50-`, `(£12)`, `1'200.50 CR` or `1 200,50 EUR`.
std::optional<written_amount> read_amount(std::string_view cell);

/// Whether a cell is empty or holds a placeholder such as a dash.
bool is_blank(std::string_view cell);

/// The ISO code or currency symbol in upper case; empty for any other text.
std::string read_currency(std::string_view cell);

/// Whether a result of read_currency() rules out the currency with this ISO code.
bool is_other_currency(const std::string& written, const std::string& code);

/// A date with a year, or a spreadsheet's day number.
std::optional<written_day> read_date(std::string_view cell);

/// Whether a cell is only a day and a month, such as "14 Oct".
bool is_date_without_year(std::string_view cell);

/// Whether a cell is in a list of data/imports/bank.jsonc.
bool is_bank_word(std::string_view list, std::string_view cell);

/// Whether any word of a cell is in such a list.
bool has_bank_word(std::string_view list, std::string_view cell);

/// 1 for "CR" or "Bij", -1 for "DR" or "Af", and 0 for a cell that gives no direction.
int read_direction(std::string_view cell);

/// Whether a cell is a label such as "Total" or "Opening balance as at 1 May 2026".
bool is_summary_label(std::string_view cell);

} // namespace touchline::league::bank
