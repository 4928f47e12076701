// Tables and fixtures as people read them.
#pragma once

#include "server/exports/league_rows.hpp"

#include <string_view>

namespace touchline::server {

/// Has headings such as "Home goals", and the teams' names without their keys. With a language, it
/// also translates states and other choices, and lists the season's rules below the matches instead
/// of as JSON. An import must know the translated words: see data/imports.
sheet for_people(sheet x, std::string_view language);

} // namespace touchline::server
