#include "league/bank/bank_statement.hpp"

#include "league/bank/bank_amounts.hpp"
#include "league/bank/bank_dates.hpp"
#include "league/bank/bank_layout.hpp"
#include "league/bank/bank_rows.hpp"
#include "league/bank/bank_table.hpp"
#include "league/bank/bank_text.hpp"
#include "league/bank/bank_totals.hpp"
#include "league/bank/compatibility/former_identities.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

namespace touchline::league {

namespace {

bank::outcome<bank_statement> statement_of(const bank::selection& selected,
                                           const bank::layout& columns,
                                           const bank_options& options) {
  bank_statement out{.notes = selected.notes, .layout = columns.signature()};
  const auto& rows = selected.transactions;
  if (rows.empty())
    return out;
  const auto dates = bank::read_dates(rows, columns.date, options);
  if (!dates)
    return tl::unexpected{dates.error()};
  const auto amounts = bank::read_amounts(rows, *dates, columns, options.decimals);
  if (!amounts)
    return tl::unexpected{amounts.error()};
  out.notes.insert(out.notes.end(), amounts->notes.begin(), amounts->notes.end());
  const auto section = [&selected](std::size_t line) {
    return std::ranges::lower_bound(selected.repeated_headings, line);
  };
  std::map<std::string, std::vector<std::size_t>> occurrences;
  bank::former_identities former;
  const auto texts = columns.all_texts();
  for (std::size_t i = 0; i < rows.size(); ++i) {
    bank_line line{rows[i].number, (*dates)[i], amounts->values[i],
                   bank::transaction_text(rows[i], texts, columns.comments)};
    const auto key
      = line.date + '|' + std::to_string(line.amount) + '|' + bank::lasting_text(rows[i], texts);
    auto& same = occurrences[key];
    same.push_back(line.line);
    if (section(same.front()) != section(line.line))
      return bank::refusal(phrase("bank.joined-statements",
                                  "Line {line} repeats line {first}, so this file may contain "
                                  "overlapping statements. Import each statement separately.",
                                  {{"line", line.line}, {"first", same.front()}}));
    line.identity = key + '|' + std::to_string(same.size());
    former.add(rows[i], columns, line);
    if (line.amount != 0)
      out.lines.push_back(std::move(line));
  }
  out.possible_total = bank::find_possible_total(out.lines);
  return out;
}

bank::outcome<bank_statement> read_statement_rows(std::span<const table_row> rows,
                                                  const bank_options& options) {
  const auto columns = bank::find_layout(rows, options);
  if (!columns)
    return tl::unexpected{columns.error()};
  const auto convert = [&](const bank::selection& x) { return statement_of(x, *columns, options); };
  const auto selected = bank::select_transactions(rows, *columns, options, {});
  auto out = selected.and_then(convert);
  if (out)
    if (const auto totals = bank::find_totals(out->lines); !totals.empty())
      out = bank::select_transactions(rows, *columns, options, totals).and_then(convert);
  if (!out)
    out.error().columns = columns->labels;
  // The user may have chosen the wrong columns.
  if (!selected && (options.date_column > 0 || options.amount_column > 0))
    out.error().asks = bank_problem::question::columns;
  return out;
}

} // namespace

tl::expected<bank_statement, bank_problem> read_bank_statement(std::string_view bytes,
                                                               const bank_options& options) {
  const auto read
    = [&options](const bank::statement_rows& x) { return read_statement_rows(x.rows, options); };
  const auto table = bank::read_rows(bytes, bank::inner_quotes::repaired);
  auto out = table.and_then(read);
  if (out && table->were_quotes_repaired)
    if (const auto former = bank::read_rows(bytes, bank::inner_quotes::unchanged).and_then(read))
      bank::adopt_unrepaired_identities(*former, *out);
  return out;
}

} // namespace touchline::league
