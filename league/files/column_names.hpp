#pragma once

// What the columns of a table are called, in the programs and languages in which leagues keep them.

#include "league/files/column.hpp"
#include "league/files/text_table.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// The columns of a table that are known, by what they hold.
using column_places = std::map<column, std::size_t>;

/// Where the columns are that the headings of a row name; columns that are called otherwise are
/// left out.
column_places find_columns(const table_row& headings);

/// The column that a person means who writes `home`, `away_goals` or `date`; nothing for another
/// word.
std::optional<column> column_called(std::string_view name);

/// The names that column_called() takes.
std::vector<std::string> column_fields();

} // namespace touchline::league
