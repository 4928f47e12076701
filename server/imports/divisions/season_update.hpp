// What has to be said to the actors so that a season is what a file says: everything that is new in
// it or has changed since, and nothing else.
#pragma once

#include "server/imports/import_teams.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::server {

/// The league and season that a file's season is for, and the rules if it is new.
tl::expected<import_target, phrase> target_of(const league::season_file& file,
                                              const import_choice& choice);

/// Compares a file with what the league knows.
/// @param planned_count in a later step, the number of matches after the previous one
season_update plan_update(const league::season_file& file, const import_target& target,
                          const known_season& known, const import_choice& choice,
                          const std::string& file_name, uint32_t planned_count = UINT32_MAX);

} // namespace touchline::server
