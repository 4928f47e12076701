#pragma once

// What XLSX and ODS have in common: numbers, merged cells, references and hidden rows.

#include "league/files/formats/text_table.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

/// Columns further to the right are not read.
inline constexpr std::size_t max_sheet_columns = 1000;

/// Rows count from 1, columns from 0.
struct cell_address {
  std::size_t row = 0;
  std::size_t column = 0;
};

/// Reads `B12` or `$B$12`.
std::optional<cell_address> read_cell_address(std::string_view text);

/// The number that a whole text is.
std::optional<double> stored_number(std::string_view text);

/// A number with so many decimals, or else with the 15 digits that a spreadsheet shows at most.
std::string shown_number(double number, std::optional<int> decimals);

/// A number of days as HH:MM. The hours go past 24.
std::string shown_duration(double days);

/// Collects the cells of a spreadsheet, sheet by sheet and row by row.
class sheet_cells {
public:
  void begin_sheet(std::string name, bool is_hidden);
  /// @pre `number` is greater than that of the sheet's previous row
  void begin_row(std::size_t number, bool is_hidden);
  void set(std::size_t column, std::string text);

  /// Records that the cell set last shows 0 as the value of a formula. If the formula only refers
  /// to an empty cell, as `Teams!A1` does, the cell is empty too.
  /// @param separator between the sheet and the address
  void add_zero_formula(std::string_view formula, char separator);
  /// Adds a note about the current row.
  void note(const phrase& what);
  void merge(cell_address first, cell_address last);

  bool is_full() const noexcept { return cost_ > max_table_cells; }

  /// The sheets, in which a cell that is merged over several rows stands in each of them.
  tl::expected<std::vector<text_table>, phrase> finish();

private:
  struct sheet {
    text_table table{};
    std::vector<std::pair<cell_address, cell_address>> merged{};
  };

  struct reference {
    std::size_t sheet = 0;
    cell_address from;
    std::string target_sheet;
    cell_address target;
  };

  void clear_references_to_nothing();
  void fill_merged_cells(sheet& in);

  std::vector<sheet> sheets_;
  std::vector<reference> references_;
  std::size_t row_ = 0;
  std::size_t column_ = 0;
  bool is_row_hidden_ = false;
  std::size_t cost_ = 0; // in cells; a long text counts as several
};

} // namespace touchline::league
