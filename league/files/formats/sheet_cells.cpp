#include "league/files/formats/sheet_cells.hpp"

#include "league/files/file_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <set>
#include <span>

namespace touchline::league {

namespace {

// So many bytes of text count as one more cell.
constexpr std::size_t bytes_per_cell = 64;

// The longest chain of references that is followed.
constexpr int max_reference_steps = 4;

std::span<table_row> rows_between(text_table& table, std::size_t first, std::size_t last) {
  const auto begin = std::ranges::lower_bound(table.rows, first, {}, &table_row::number);
  return {begin, std::ranges::upper_bound(begin, table.rows.end(), last, {}, &table_row::number)};
}

std::string_view text_at(text_table& table, cell_address at) {
  const auto row = rows_between(table, at.row, at.row);
  return row.empty() ? std::string_view{} : row.front().at(at.column);
}

bool has_two_cells(const table_row& row, std::size_t first, std::size_t last) {
  std::size_t filled = 0;
  for (auto i = first; i <= last && i < row.cells.size() && filled < 2; ++i)
    filled += row.cells[i].empty() ? 0U : 1U;
  return filled == 2;
}

} // namespace

std::optional<cell_address> read_cell_address(std::string_view text) {
  constexpr std::size_t letters = 26;
  std::size_t column = 0;
  for (; !text.empty() && (text[0] == '$' || (text[0] >= 'A' && text[0] <= 'Z'));
       text.remove_prefix(1))
    if (text[0] != '$' && column <= max_sheet_columns)
      column = column * letters + static_cast<std::size_t>(text[0] - 'A') + 1;
  const auto row = whole_number(text);
  if (!row || column == 0)
    return std::nullopt;
  return cell_address{static_cast<std::size_t>(*row), column - 1};
}

std::optional<double> stored_number(std::string_view text) {
  double number = 0;
  const auto [end, failed] = std::from_chars(text.data(), text.data() + text.size(), number);
  const auto is_number = failed == std::errc{} && end == text.data() + text.size();
  return is_number && std::isfinite(number) ? std::optional{number} : std::nullopt;
}

std::string shown_number(double number, std::optional<int> decimals) {
  constexpr int digits = 15;
  std::array<char, 64> text{};
  auto* const end = text.data() + text.size();
  if (!decimals || *decimals > digits || std::abs(number) >= std::pow(10, digits))
    return {text.data(),
            std::to_chars(text.data(), end, number, std::chars_format::general, digits).ptr};
  // A spreadsheet rounds halves away from zero. Adding zero takes the sign off -0.
  const auto scale = std::pow(10, *decimals);
  const auto rounded = std::round(number * scale) / scale + 0.0;
  return {text.data(),
          std::to_chars(text.data(), end, rounded, std::chars_format::fixed, *decimals).ptr};
}

std::string shown_duration(double days) {
  const auto minutes = std::llround(days * 24 * 60);
  const auto padded = [](long long x) { return (x < 10 ? "0" : "") + std::to_string(x); };
  return padded(minutes / 60) + ':' + padded(minutes % 60);
}

void sheet_cells::begin_sheet(std::string name, bool is_hidden) {
  sheets_.push_back({.table = {.sheet = std::move(name), .is_hidden = is_hidden}});
  cost_ += sizeof(sheet) / bytes_per_cell;
}

void sheet_cells::begin_row(std::size_t number, bool is_hidden) {
  row_ = number;
  is_row_hidden_ = is_hidden;
}

void sheet_cells::set(std::size_t column, std::string text) {
  column_ = column;
  if (column >= max_sheet_columns || is_full() || trimmed(text).empty())
    return;
  auto& rows = sheets_.back().table.rows;
  if (rows.empty() || rows.back().number != row_) {
    rows.push_back({row_, {}});
    // A filter hides matches that count, so hiding a row does not say that it is obsolete.
    if (is_row_hidden_)
      note(phrase("file.hidden-rows", "Hidden rows are read too. To leave a row out, delete it."));
  }
  auto& cells = rows.back().cells;
  const auto size = std::max(cells.size(), column + 1);
  cost_ += size - cells.size() + text.size() / bytes_per_cell;
  cells.resize(size);
  cells[column] = std::move(text);
}

void sheet_cells::add_zero_formula(std::string_view formula, char separator) {
  const auto at = formula.rfind(separator);
  const auto target = read_cell_address(formula.substr(at + 1));
  if (!target || is_full())
    return;
  std::string name{at == std::string_view::npos ? "" : formula.substr(0, at)};
  std::erase_if(name, [](char c) { return c == '\'' || c == '$'; });
  references_.push_back({sheets_.size() - 1, {row_, column_}, std::move(name), *target});
}

void sheet_cells::note(const phrase& what) {
  auto& rows = sheets_.back().table.notes[what];
  if (rows.empty() || rows.back() != row_)
    rows.push_back(row_);
}

void sheet_cells::merge(cell_address first, cell_address last) {
  last.column = std::min(last.column, max_sheet_columns - 1);
  if (first.row > last.row || first.column > last.column)
    return;
  cost_ += 1 + (last.column - first.column) / bytes_per_cell;
  sheets_.back().merged.emplace_back(first, last);
}

void sheet_cells::clear_references_to_nothing() {
  std::map<std::string, std::size_t> by_name;
  for (std::size_t i = 0; i < sheets_.size(); ++i) {
    auto name = sheets_[i].table.sheet;
    std::erase_if(name, [](char c) { return c == '\'' || c == '$'; });
    by_name.try_emplace(std::move(name), i);
  }
  for (auto step = 0; step < max_reference_steps; ++step)
    for (const auto& x : references_) {
      by_name[""] = x.sheet;
      const auto target = by_name.find(x.target_sheet);
      auto& own = sheets_[x.sheet].table;
      if (target != by_name.end() && !text_at(own, x.from).empty()
          && text_at(sheets_[target->second].table, x.target).empty())
        rows_between(own, x.from.row, x.from.row).front().cells[x.from.column].clear();
    }
}

void sheet_cells::fill_merged_cells(sheet& in) {
  // "Score" above "Home" and "Away" makes headings of two rows. The second is not a match.
  std::set<std::size_t> subheadings;
  for (const auto& [first, last] : in.merged)
    for (const auto& below : rows_between(in.table, last.row + 1, last.row + 1))
      if (has_two_cells(below, first.column, last.column))
        subheadings.insert(below.number);
  // A row with fewer than two cells of its own is a heading, or continues the row above.
  std::set<std::size_t> filled;
  for (const auto& row : in.table.rows)
    if (!in.merged.empty() && has_two_cells(row, 0, max_sheet_columns))
      filled.insert(row.number);
  for (const auto& [first, last] : in.merged) {
    if (is_full() || (last.row == first.row + 1 && subheadings.contains(last.row)))
      continue;
    const auto text = repeated_cell(std::string{text_at(in.table, first)});
    for (auto& row : rows_between(in.table, first.row + 1, last.row)) {
      const auto size = std::max(row.cells.size(), first.column + 1);
      cost_ += 1 + size - row.cells.size() + text.size() / bytes_per_cell;
      if (!filled.contains(row.number))
        continue;
      row.cells.resize(size);
      row.cells[first.column] = text;
    }
  }
}

tl::expected<std::vector<text_table>, phrase> sheet_cells::finish() {
  clear_references_to_nothing();
  std::vector<text_table> tables;
  for (auto& x : sheets_) {
    std::erase_if(x.table.rows, [](const table_row& row) {
      return std::ranges::all_of(row.cells, &std::string::empty);
    });
    fill_merged_cells(x);
    tables.push_back(std::move(x.table));
  }
  if (is_full())
    return tl::unexpected{too_many_cells()};
  return tables;
}

} // namespace touchline::league
