#include "server/exports/league_csv.hpp"

#include "server/exports/people_sheet.hpp"
#include "text/byte_order_mark.hpp"
#include "text/output_format.hpp"

#include <algorithm>
#include <utility>

namespace touchline::server {

namespace {

/// A number has the sign of the country, and a text nothing that ends its cell.
std::string csv_cell(std::string text, league::cell_kind kind, const league::csv_style& style) {
  if (kind == league::cell_kind::number
      && text.find_first_not_of("-.0123456789") == std::string::npos)
    std::ranges::replace(text, '.', style.decimal_sign);
  auto out = csv_field(text);
  return out.find(style.separator) == std::string::npos || out.starts_with('"') ? out
                                                                                : '"' + out + '"';
}

std::string csv_of(const std::vector<league::sheet_column>& columns,
                   const std::vector<std::vector<std::string>>& rows,
                   const league::csv_style& style = {}) {
  std::string out;
  auto add = [&](size_t place, const std::string& cell, league::cell_kind kind) {
    if (place > 0)
      out += style.separator;
    out += csv_cell(cell, kind, style);
  };
  for (size_t i = 0; i < columns.size(); ++i)
    add(i, columns[i].heading, league::cell_kind::text);
  out += "\r\n";
  for (auto& row : rows) {
    for (size_t i = 0; i < row.size(); ++i)
      add(i, row[i], columns[i].kind);
    out += "\r\n";
  }
  return out;
}

std::string csv_for(sheet x, const std::optional<league::csv_style>& style) {
  if (!style)
    return csv_of(x.columns, x.rows);
  auto shown = for_people(std::move(x), style->language);
  // Without the mark Excel takes the text for one in the encoding of the machine.
  return std::string{utf8_byte_order_mark} + csv_of(shown.columns, shown.rows, *style);
}

} // namespace

std::string table_csv(const LeagueTable& table, const std::optional<league::csv_style>& style) {
  return csv_for(table_sheet(table), style);
}

std::string fixtures_csv(const FixtureList& list, bool played_only,
                         const std::optional<league::csv_style>& style, bool with_postponed_from) {
  return csv_for(fixture_sheet(list, played_only, with_postponed_from), style);
}

} // namespace touchline::server
