// A file's matches, compared with those of a cup.
#pragma once

#include "server/imports/cups/cup_import_plan.hpp"

#include <optional>
#include <span>
#include <vector>

namespace touchline::nodes {

/// Whether this import has added a match to the cup.
bool is_new_match(const Fixture& match, const cup_import_plan& plan);

/// For each match of a file, the cup's match of the same teams, or null.
std::vector<const Fixture*> find_cup_fixtures(
  std::span<const file_match> matches, const google::protobuf::RepeatedPtrField<TeamRef>& teams,
  const FixtureList& list);

/// Whether a cup's match has the result that the file gives it.
bool has_result_of(const Fixture& known, const file_match& match,
                   const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// The commands that bring one match up to date, in the order in which they are sent.
struct cup_match_update {
  std::optional<FixtureUpdate> move{};
  std::optional<FixtureUpdate> postponement{};
  std::optional<ResultCreate> result{};
  std::optional<ResultCorrect> correction{};
  /// What the file says, for the next import.
  Fixture said{};
};

/// Compares a match with the file's, and adds the differences to the plan's report. What was
/// changed by hand stays, unless the file has changed too.
cup_match_update compare_cup_match(const file_match& match, const Fixture& known,
                                   cup_import_plan& plan);

/// Reports a match of the file that the cup does not have.
void report_missing_match(const file_match& match, cup_import_plan& plan);

/// What a plan would do.
season_update preview_cup(cup_import_plan plan);

} // namespace touchline::nodes
