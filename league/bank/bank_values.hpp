// The options, results and limits of reading a bank statement.
#pragma once

#include "touchline/phrase.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::league {

/// The most transactions in one statement.
inline constexpr std::size_t max_bank_lines = 5'000;

/// The size of the largest statement.
inline constexpr std::size_t max_bank_bytes = std::size_t{4} << 20U;

/// The most columns in one statement.
inline constexpr std::size_t max_bank_columns = 100;

/// A transaction's text is cut to this length.
inline constexpr std::size_t max_bank_text_bytes = 500;

/// The league's settings, and the user's answers to earlier questions.
struct bank_options {
  std::string currency{};   ///< ISO 4217; transactions in other currencies are left out
  int decimals = 2;         ///< of the currency, from 0 to 4
  std::string today{};      ///< YYYY-MM-DD
  std::string date_order{}; ///< "dmy", "mdy", "ymd", or empty to detect it
  int date_column = 0;      ///< from 1, or 0 to detect it
  int amount_column = 0;    ///< likewise; the money received, if payments have their own column
};

/// One transaction.
struct bank_line {
  std::size_t line = 0;    ///< its row, as a spreadsheet program numbers it
  std::string date{};      ///< YYYY-MM-DD
  std::int64_t amount = 0; ///< in minor units; positive is money in, and it is never 0
  std::string text{};      ///< the payer and the reference
  /// The same in every overlapping or re-saved statement with these columns, in either sort order.
  /// Identical payments on one day are numbered. It contains names, so store only its hash.
  std::string identity{};
  /// Its identity in release 0.4.0, which read fewer payers' columns and no quotes within quotes.
  /// The part after the last `|` numbers identical payments.
  std::string former_identity{};
  /// The same if that release took the balance for the date. Empty if it could not have.
  std::string misdated_identity{};
};

/// The transactions, in the file's order.
struct bank_statement {
  std::vector<bank_line> lines{};
  std::vector<phrase> notes{}; ///< which rows were left out, and why
  std::string layout{};        ///< the same for all statements with these date and text columns
  std::size_t possible_total = 0; ///< a last line that equals the other money received, or 0
};

/// Why a statement was not read.
struct bank_problem {
  /// Which of the options the user can set to solve the problem.
  enum class question { none, date_order, columns };

  phrase text{};
  question asks = question::none;
  std::vector<std::string> columns{}; ///< a heading or sample for each column
};

} // namespace touchline::league
