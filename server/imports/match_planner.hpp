// Merges the matches of a file with the stored ones, and turns the differences into commands and a
// report. Divisions, play-offs and cups all use it.
#pragma once

#include "server/imports/import_plan.hpp"

#include <map>

namespace touchline::server {

/// How a stored match may change.
struct merge_terms {
  /// The import has added the match, or the season has drawn it during the import.
  bool is_new = false;
  /// Neither its slot nor its outcome changes.
  bool is_fixed = false;
};

/// The versions of one match.
struct match_update {
  /// The file's row, with the stored match's home team.
  league::season_match row;
  merge_terms terms;
  Fixture stored;
  /// The outcome in the file. SCHEDULED if it gives none.
  Fixture stated{};
  /// A postponed match has the date from which it is postponed.
  Fixture merged{};
  /// What the next import takes for the previous file.
  Fixture said{};
  /// The match gets another slot or round, or is on again.
  bool is_moved = false;
  /// The fixture list of the plan's opening makes that move.
  bool is_listed = false;
};

class match_planner {
public:
  /// @param season the teams and rules after the import. It must outlive this, as must the others.
  match_planner(const FixtureList& season, const known_season& known, bool takes_corrections,
                season_update& plan);

  /// The file's changes since the previous file win. What was changed by hand stays otherwise, and
  /// a result always does, unless the import takes corrections.
  match_update merge(league::season_match row, const Fixture& stored, merge_terms terms) const;

  /// Adds the commands, the report and the record of a merge to the plan.
  void add(const match_update& update);

  /// Only reports a merge that a later step makes. Returns whether it changes the match.
  bool announce(const match_update& update);

private:
  const Fixture& said_of(const Fixture& stored) const;
  bool takes_outcome(const match_update& x, const Fixture& base) const;
  void report_slot(const match_update& x, bool is_announced);
  void report_outcome(const match_update& x, bool is_announced);
  void add_outcome(const match_update& x, const phrase& title);

  const FixtureList& season_;
  bool takes_corrections_;
  season_update& plan_;
  std::map<uint32_t, const Fixture*> said_;
};

/// The result that a row gives a match, or what it says of an abandoned or void one.
ResultCreate result_of_row(const league::season_match& row, const Fixture& match,
                           const SeasonRules& rules);

/// The row with the home team of a stored match. `home` is the key of its own.
league::season_match with_sides_of(league::season_match row, const std::string& home,
                                   const Fixture& match);

/// A row's reason, unless no command would take it.
std::string reason_of_row(const league::season_match& row);

} // namespace touchline::server
