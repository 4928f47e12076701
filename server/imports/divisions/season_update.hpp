// What has to be said to the actors so that a season is what a file says: everything that is new in
// it or has changed since, and nothing else.
#pragma once

#include "server/imports/import_plan.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::nodes {

/// Where the season of a file goes: the caller's choice, or what follows from the file.
struct import_target {
  std::string league;
  std::string season;
  league::rules rules;
  /// For a new cup, that of its league's division.
  std::string time_zone{};
};

/// The league and season that a file's season is for, and the rules if it is new.
tl::expected<import_target, phrase> target_of(const league::season_file& file,
                                              const import_choice& choice);

/// Compares a file with what the league knows. `import` names the import, and `file_name` its file.
season_update plan_update(const league::season_file& file, const import_target& target,
                          const known_season& known, const import_choice& choice,
                          const std::string& import, const std::string& file_name);

/// What takes an import back: its matches become what they were before it. What somebody has
/// changed since stays, and is told in the report.
season_update plan_undo(const Imports& season, const FixtureList& list, const SeasonImport& import);

/// Why an import is not taken back, if so: people have entered results for matches that it brought.
std::optional<refusal> check_undo(const Imports& season, const SeasonRules& rules,
                                  const SeasonImport& import);

} // namespace touchline::nodes
