// Works out what importing a file would do to a cup.
#pragma once

#include "server/imports/cups/cup_import_plan.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::nodes {

/// Compares a file with what the league knows. The file may also be a plain list of matches, if
/// the cup exists. Fails if the cup's rules would not give the file's pairings.
tl::expected<season_update, refusal> plan_cup_import(const league::season_file& file,
                                                     const import_target& target,
                                                     const known_season& known,
                                                     const import_choice& choice,
                                                     const std::string& file_name);

} // namespace touchline::nodes
