#include "league/bank/bank_rows.hpp"

#include "league/bank/bank_cells.hpp"
#include "league/files/file_text.hpp"
#include "league/files/formats/separated_text.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace touchline::league::bank {

namespace {

enum class row_kind { transaction, title, headings, summary, incomplete, foreign, no_amount };

phrase misaligned(const table_row& row) {
  return phrase("bank.misaligned-row",
                "Line {line} does not have the same columns as the rest of the statement. Correct "
                "or delete it, or download the statement again.",
                {{"line", row.number}});
}

bool fits_layout(const table_row& row, const layout& columns) {
  const auto is_money
    = [&row](std::size_t i) { return is_blank(row.at(i)) || read_amount(row.at(i)); };
  return read_date(row.at(columns.date)) && is_money(columns.amount) && is_money(columns.debit)
         && is_money(columns.balance)
         && (read_amount(row.at(columns.amount)) || read_amount(row.at(columns.debit)));
}

std::size_t used_width(const table_row& row) {
  auto width = row.cells.size();
  while (width > 0 && row.at(width - 1).empty())
    --width;
  return width;
}

// Whether an unquoted "1,200.00" or "12,50" may have become two cells.
bool has_split_number(const table_row& row, std::size_t from) {
  for (auto i = from; i + 1 < row.cells.size(); ++i)
    if (!row.at(i).empty() && !row.at(i + 1).empty()
        && read_amount(row.cells[i] + ',' + row.cells[i + 1]))
      return true;
  return false;
}

// Joins a text that unquoted separators have split, if every way to do so gives the same amount.
outcome<table_row> realigned(const table_row& row, const layout& columns) {
  const auto titled = used_width(columns.headings);
  auto extra = row.cells.size() - std::min(row.cells.size(), std::max(columns.width, titled));
  // A last column without a heading may give the direction.
  if (titled > 0 && used_width(row) > titled && read_direction(row.at(used_width(row) - 1)) == 0)
    extra = std::max(extra, used_width(row) - titled);
  if (extra == 0 || !resembles_transaction(row))
    return row;
  if (has_split_number(row, std::min(columns.amount, columns.debit)))
    return refusal(misaligned(row));
  std::optional<table_row> found;
  if (fits_layout(row, columns))
    found = row;
  for (const auto i : columns.texts) {
    if (i + extra >= row.cells.size())
      break;
    auto joined = row;
    for (std::size_t next = 1; next <= extra; ++next)
      joined.cells[i] += row.at(i + next).empty() ? "" : ", " + row.cells[i + next];
    const auto rest = joined.cells.begin() + static_cast<std::ptrdiff_t>(i + 1);
    joined.cells.erase(rest, rest + static_cast<std::ptrdiff_t>(extra));
    // An empty cell before the amount may be a debit column.
    if (!fits_layout(joined, columns) || (i < columns.amount && row.at(i + extra).empty()))
      continue;
    for (const auto value : {columns.date, columns.amount, columns.debit})
      if (found && found->at(value) != joined.at(value))
        return refusal(misaligned(row));
    found = std::move(joined);
  }
  if (!found && read_date(row.at(columns.date)))
    return refusal(misaligned(row));
  return found.value_or(row);
}

// A payer may use "Balance" as a reference, so a dated row must have no other text.
bool is_summary(const table_row& row, const layout& columns, bool has_date) {
  const auto is_other_text = [&row](std::size_t i) {
    return row.at(i).size() > 1 && !is_summary_label(row.at(i)) && !read_amount(row.at(i));
  };
  return (!has_date || std::ranges::none_of(columns.all_texts(), is_other_text))
         && std::ranges::any_of(row.cells, is_summary_label);
}

// Also finds a transaction that was saved with another separator.
bool hides_transaction(const table_row& row) {
  std::string line;
  for (const auto& cell : row.cells)
    line += cell + ',';
  line.pop_back();
  return resembles_transaction(row)
         || std::ranges::any_of(std::string_view{",;"}, [&line](char separator) {
              const auto split = separated_rows(line, separator, true);
              return !split.empty() && used_width(split[0]) > 2 && resembles_transaction(split[0]);
            });
}

outcome<row_kind> kind_of_undated(const table_row& row, const layout& columns) {
  auto is_repeat = columns.headings.number != 0;
  for (std::size_t i = 0; i < columns.labels.size(); ++i)
    is_repeat = is_repeat && row.at(i) == columns.headings.at(i);
  if (is_repeat)
    return row_kind::headings;
  if (is_heading_row(row))
    return refusal(misaligned(row));
  if (is_summary(row, columns, false) || has_bank_word("summary", row.at(columns.date)))
    return row_kind::summary;
  if (read_amount(row.at(columns.amount)) || read_amount(row.at(columns.debit))) {
    if (std::ranges::all_of(row.cells, [](const auto& x) { return is_blank(x) || read_amount(x); })
        && row.at(columns.date).empty())
      return row_kind::summary;
    return refusal(invalid_date(row, columns.date));
  }
  if (hides_transaction(row))
    return refusal(misaligned(row));
  return row_kind::no_amount;
}

outcome<row_kind> kind_of_dated(const table_row& row, const layout& columns,
                                const std::string& wanted) {
  auto currency = read_currency(row.at(columns.currency));
  if (currency.empty())
    currency = read_currency(row.at(columns.debit_currency));
  auto has_amount = false;
  for (const auto i : {columns.amount, columns.debit}) {
    const auto amount = read_amount(row.at(i));
    if (!amount && !is_blank(row.at(i)))
      return refusal(invalid_amount(row, i));
    has_amount = has_amount || (amount && amount->minor_units(4) != 0);
    if (amount && currency.empty())
      currency = amount->currency;
  }
  if (!has_amount)
    return row.cells.size() < columns.width && hides_transaction(row)
             ? outcome<row_kind>{refusal(misaligned(row))}
             : row_kind::no_amount;
  // With a cell missing, the balance could be taken for the amount.
  if (row.cells.size() <= columns.balance && columns.balance < columns.width)
    return refusal(misaligned(row));
  return is_other_currency(currency.empty() ? columns.stated_currency : currency, wanted)
           ? row_kind::foreign
           : row_kind::transaction;
}

outcome<row_kind> kind_of_row(const table_row& row, const layout& columns,
                              const std::string& currency) {
  if (row.number <= columns.headings.number) {
    if (fits_layout(row, columns) && !is_summary(row, columns, false))
      return refusal(phrase("bank.above-headings",
                            "Line {line} looks like a transaction, but is above the headings. Move "
                            "it below them, or delete it.",
                            {{"line", row.number}}));
    return resembles_transaction(row) ? row_kind::summary : row_kind::title;
  }
  const auto is_incomplete
    = [&row](std::size_t i) { return is_bank_word("incomplete", row.at(i)); };
  if (is_incomplete(columns.date) || is_incomplete(columns.balance)
      || std::ranges::any_of(columns.statuses, is_incomplete))
    return row_kind::incomplete;
  const auto has_date = read_date(row.at(columns.date)) && !is_summary_label(row.at(columns.date));
  if (has_date && is_summary(row, columns, true))
    return row_kind::summary;
  return has_date ? kind_of_dated(row, columns, currency) : kind_of_undated(row, columns);
}

} // namespace

phrase line_list(std::span<const std::size_t> lines) {
  constexpr std::size_t shown = 10;
  std::vector<std::string> numbers;
  for (const auto line : lines.first(std::min(lines.size(), shown)))
    numbers.push_back(std::to_string(line));
  return phrase(
    "bank.lines",
    "{count, plural, one {line} other {lines}} {numbers}{more, plural, =0 {} other { and # more}}",
    {{"count", lines.size()}, {"numbers", numbers}, {"more", lines.size() - numbers.size()}});
}

phrase invalid_date(const table_row& row, std::size_t column) {
  if (row.at(column).empty())
    return phrase("bank.missing-date",
                  "Line {line} has an amount but no date. Add the date, or delete the line.",
                  {{"line", row.number}});
  if (is_date_without_year(row.at(column)))
    return missing_year(row, column);
  return phrase(
    "bank.invalid-date",
    "{text} on line {line} is not a valid date. Correct it, or download the statement again.",
    {{"text", in_quotes(row.at(column))}, {"line", row.number}});
}

phrase invalid_amount(const table_row& row, std::size_t column) {
  return phrase(
    "bank.invalid-amount",
    "{text} on line {line} is not a valid amount. Correct it, or download the statement again.",
    {{"text", in_quotes(row.at(column))}, {"line", row.number}});
}

outcome<selection> select_transactions(std::span<const table_row> rows, const layout& columns,
                                       const bank_options& options,
                                       std::span<const std::size_t> totals) {
  selection out;
  std::map<row_kind, std::vector<std::size_t>> lines;
  for (const auto& written : rows) {
    auto row = written.number > columns.headings.number ? realigned(written, columns) : written;
    const auto kind = row.and_then([&](const table_row& x) -> outcome<row_kind> {
      if (std::ranges::contains(totals, x.number))
        return row_kind::summary;
      return kind_of_row(x, columns, options.currency);
    });
    if (!kind)
      return tl::unexpected{kind.error()};
    lines[*kind].push_back(written.number);
    if (*kind == row_kind::transaction)
      out.transactions.push_back(std::move(*row));
    if (out.transactions.size() > max_bank_lines)
      return refusal(statement_too_large());
  }
  if (out.transactions.empty() && lines.contains(row_kind::foreign))
    return refusal(phrase(
      "bank.wrong-currency",
      "The amounts on {lines} are not in {currency}. Use a statement in the league's currency.",
      {{"lines", line_list(lines[row_kind::foreign])}, {"currency", options.currency}}));
  for (const auto& [kind, numbers] : lines) {
    const auto list = line_list(numbers);
    if (kind == row_kind::headings)
      out.repeated_headings = numbers;
    else if (kind == row_kind::summary)
      out.notes.push_back(phrase("bank.summary-rows", "Balances and totals were left out: {lines}.",
                                 {{"lines", list}}));
    else if (kind == row_kind::incomplete)
      out.notes.push_back(phrase("bank.incomplete-rows",
                                 "Pending and cancelled transactions were left out: {lines}.",
                                 {{"lines", list}}));
    else if (kind == row_kind::foreign)
      out.notes.push_back(phrase("bank.foreign-rows",
                                 "Transactions in other currencies were left out: {lines}.",
                                 {{"lines", list}}));
    else if (kind == row_kind::no_amount)
      out.notes.push_back(phrase(
        "bank.empty-rows", "Lines without an amount were left out: {lines}.", {{"lines", list}}));
  }
  return out;
}

} // namespace touchline::league::bank
