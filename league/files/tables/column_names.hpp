#pragma once

// What the columns of a table are called, in the programs and languages in which leagues keep them.

#include "league/files/formats/text_table.hpp"
#include "league/files/tables/column.hpp"

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// The most columns of a table that are read.
inline constexpr std::size_t max_table_columns = 1'000;

/// The columns of a table that are known, by what they hold.
using column_places = std::map<column, std::size_t>;

/// Whether the column at a place can hold a field.
using column_test = std::function<bool(column, std::size_t)>;

/// Adds the columns that a row's headings name to those that are `known`. A column gets at most one
/// field, and only one that `fits`.
column_places find_columns(const table_row& headings, column_places known = {},
                           const column_test& fits = {});

/// Whether the columns give both teams of a match.
bool has_team_columns(const column_places& columns);

/// The words of a text in any script, joined, in lower case and without Latin accents.
std::string heading_key(std::string_view text);

/// The field that a caller names, such as `home`, `away_goals` or `date`.
std::optional<column> column_called(std::string_view name);

/// The name that column_called() takes.
std::string_view field_name(column what);

/// The fields to offer, which leaves out those that only Touchline's own exports have.
std::vector<std::string> column_fields();

} // namespace touchline::league
