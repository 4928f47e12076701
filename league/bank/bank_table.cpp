#include "league/bank/bank_table.hpp"

#include "league/bank/bank_cells.hpp"
#include "league/bank/bank_quotes.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/open_document.hpp"
#include "league/files/formats/separated_text.hpp"
#include "league/files/formats/web_page.hpp"
#include "league/files/formats/workbook.hpp"
#include "text/text_encoding.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <ranges>
#include <string>

#include <unicode/unistr.h>

namespace touchline::league::bank {

namespace {

using table_rows = std::vector<table_row>;

constexpr std::string_view bank_separators = "\t;|,";

// So much of a text shows its separator and its format.
constexpr std::size_t sample_bytes = 16'384;

// The name of a format that banks offer beside CSV, or nothing.
std::string_view unread_format(std::string_view text) {
  text = text.substr(0, sample_bytes);
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  const auto has_field
    = [text](const std::string& tag) { return text.starts_with(tag) || text.contains('\n' + tag); };
  if (text.starts_with('<') && text.contains("BkToCstmr"))
    return "CAMT";
  if (text.starts_with("OFXHEADER") || (text.starts_with('<') && text.contains("<OFX>")))
    return "OFX";
  if (has_field(":61:") || (has_field(":20:") && has_field(":25:")))
    return "MT940";
  return text.starts_with("!Type:") || text.starts_with("!Account") ? "QIF" : "";
}

// `rows` may show that only the year is missing.
phrase no_transactions(const table_rows& rows) {
  for (const auto& row : rows)
    for (std::size_t i = 0; i < std::min(row.cells.size(), max_bank_columns); ++i)
      if (is_date_without_year(row.at(i)) && std::ranges::any_of(row.cells, [](const auto& x) {
            return read_amount(x).has_value();
          }))
        return missing_year(row, i);
  return phrase("bank.no-transactions",
                "No row of this file has both a full date and an amount. Download the statement "
                "from your bank as CSV, for a period with transactions.");
}

bool exceeds_limits(const table_rows& rows) {
  // Some banks add rows of details or balances to each transaction.
  return rows.size() > 4 * max_bank_lines || std::ranges::any_of(rows, [](const auto& x) {
           return x.cells.size() > max_bank_columns;
         });
}

std::string quoted_text(std::string_view text, char separator, inner_quotes quotes) {
  return quotes == inner_quotes::repaired ? with_inner_quotes_doubled(text, separator)
                                          : std::string{text};
}

table_rows first_rows(std::string_view text, char separator, inner_quotes quotes) {
  return separated_rows(quoted_text(text.substr(0, sample_bytes), separator, quotes), separator,
                        true);
}

// Rows of equal width do not prove a separator here, because decimal commas give those too.
char best_separator(std::string_view text, inner_quotes quotes) {
  auto best = '\0';
  std::ptrdiff_t most = 0;
  for (const auto separator : bank_separators) {
    const auto count
      = std::ranges::count_if(first_rows(text, separator, quotes), resembles_transaction);
    if (count > most) {
      most = count;
      best = separator;
    }
  }
  return best;
}

// A spreadsheet program that expects another separator saves each line as one quoted cell.
std::string without_outer_quotes(const std::string& text, inner_quotes quotes) {
  if (best_separator(text, quotes) != '\0')
    return text;
  std::string inner;
  std::size_t number = 1;
  for (const auto& row : separated_rows(text, '\x1f', true)) {
    inner.append(row.number - number, '\n').append(row.at(0));
    number = row.number;
  }
  return inner;
}

// An encoding is guessed from letters, but a pound or euro sign may be the only clue.
tl::expected<plain_text, phrase> statement_text(std::string_view bytes) {
  auto plain = read_text(bytes, "CSV");
  if (!plain || !plain->is_guessed)
    return plain;
  const auto is_apart = [](char c) { return c > 0 && c < 'A'; };
  for (std::size_t i = 1; i + 1 < bytes.size(); ++i)
    if ((bytes[i] == '\xa3' || bytes[i] == '\x80') && is_apart(bytes[i - 1])
        && is_apart(bytes[i + 1]) && bytes[i + 1] != '.') {
      std::string text;
      icu::UnicodeString{bytes.data(), static_cast<std::int32_t>(bytes.size()), "windows-1252"}
        .toUTF8String(text);
      return read_text(text, "CSV");
    }
  return plain;
}

outcome<statement_rows> rows_of_text(const std::string& written, inner_quotes quotes) {
  const auto separator = best_separator(written, quotes);
  if (separator == '\0') {
    table_rows readings;
    for (const auto x : bank_separators)
      std::ranges::move(first_rows(written, x, quotes), std::back_inserter(readings));
    return refusal(no_transactions(readings));
  }
  const auto text = quoted_text(written, separator, quotes);
  auto rows = separated_rows(text, separator, true);
  if (exceeds_limits(rows))
    return refusal(statement_too_large());
  const auto count = std::ranges::count_if(rows, resembles_transaction);
  if (count == 0)
    return refusal(no_transactions({}));
  // Two stray quotes would hide the transactions between them in one cell.
  const auto lines = separated_rows(text, separator, false);
  if (lines.size() > rows.size() && std::ranges::count_if(lines, resembles_transaction) > count) {
    const auto open = std::ranges::find_if(lines, [](const table_row& line) {
      std::ptrdiff_t marks = 0;
      for (const auto& cell : line.cells)
        marks += std::ranges::count(cell, '"');
      return marks % 2 != 0;
    });
    return refusal(phrase("bank.open-quote",
                          "Line {line} has a quotation mark that is not closed. Remove it, or "
                          "download the statement again.",
                          {{"line", open == lines.end() ? 1 : open->number}}));
  }
  return statement_rows{std::move(rows), text != written};
}

outcome<statement_rows> rows_of_sheets(std::vector<text_table> sheets) {
  table_rows beginnings;
  for (const auto& sheet : sheets)
    std::ranges::copy(sheet.rows | std::views::take(max_heading_rows),
                      std::back_inserter(beginnings));
  std::erase_if(sheets, [](const text_table& x) {
    return x.is_hidden
           || (!exceeds_limits(x.rows) && std::ranges::none_of(x.rows, resembles_transaction));
  });
  if (sheets.empty())
    return refusal(no_transactions(beginnings));
  if (sheets.size() > 1)
    return refusal(phrase(
      "bank.several-sheets",
      "Several sheets or tables have dates and amounts. Save the statement on its own as CSV."));
  auto rows = std::move(sheets.front().rows);
  if (exceeds_limits(rows))
    return refusal(statement_too_large());
  std::size_t width = 0;
  for (const auto& row : rows)
    width = std::max(width, row.cells.size());
  for (auto& row : rows)
    row.cells.resize(width);
  return statement_rows{std::move(rows)};
}

} // namespace

phrase statement_too_large() {
  return phrase(
    "bank.too-large",
    "A statement can have at most {lines} transactions, {columns} columns and {size} MiB. Download "
    "a shorter period.",
    {{"lines", max_bank_lines}, {"columns", max_bank_columns}, {"size", max_bank_bytes >> 20U}});
}

phrase missing_year(const table_row& row, std::size_t column) {
  return phrase("bank.missing-year",
                "The date {text} on line {line} has no year. Add the year to each date, or "
                "download the statement with full dates.",
                {{"text", in_quotes(row.at(column))}, {"line", row.number}});
}

bool resembles_transaction(const table_row& row) {
  auto has_date = false;
  auto has_amount = false;
  for (std::size_t i = 0; i < row.cells.size() && !(has_date && has_amount); ++i) {
    const auto is_first_date = !has_date && read_date(row.at(i));
    has_date = has_date || is_first_date;
    has_amount = has_amount || (!is_first_date && read_amount(row.at(i)));
  }
  return has_date && has_amount;
}

outcome<statement_rows> read_rows(std::string_view bytes, inner_quotes quotes) {
  if (bytes.size() > max_bank_bytes)
    return refusal(statement_too_large());
  if (is_workbook(bytes)) {
    // A cell's format may hide the pence.
    constexpr bool is_exact = true;
    auto sheets = is_open_document(bytes) ? read_open_document(bytes, is_exact)
                                          : read_workbook(bytes, is_exact);
    return sheets ? rows_of_sheets(std::move(*sheets)) : refusal(sheets.error());
  }
  const auto plain = statement_text(bytes);
  if (const auto format = unread_format(plain ? plain->text : bytes); !format.empty())
    return refusal(phrase("bank.unread-format",
                          "This statement is in the {format} format, which cannot be read. "
                          "Download it from your bank as CSV or XLSX.",
                          {{"format", std::string{format}}}));
  if (!plain)
    return refusal(plain.error());
  if (is_web_page(plain->text)) {
    auto page = read_web_page(plain->text);
    return page ? rows_of_sheets(std::move(page->tables)) : refusal(page.error());
  }
  return rows_of_text(without_outer_quotes(plain->text, quotes), quotes);
}

} // namespace touchline::league::bank
