// The name and season of a whole file, from the caller, the file's title and the file's name.
#pragma once

#include "league/files/season_source.hpp"
#include "league/season_label.hpp"

#include <optional>
#include <string_view>

namespace touchline::league {

/// The season of dates that have no year: the stated or remembered one, or else that of the stated
/// name, of `title` or of the file's name. A label of four digits is one calendar year.
/// @param title the competition as the file's content gives it, or empty
std::optional<season_label> known_season(const interpretation& how, std::string_view title,
                                         std::string_view file_name);

/// Gives the source its name, and replaces codes such as `D1` with the names of their leagues.
void name_source(season_source& source, std::string_view file_name, const interpretation& how);

} // namespace touchline::league
