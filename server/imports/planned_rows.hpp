// Stored seasons and the rows of a file, in the form in which they are checked.
#pragma once

#include "server/imports/import_plan.hpp"

#include <map>
#include <string>
#include <utility>

namespace touchline::server {

/// The keys of a home and an away team.
using team_keys = std::pair<std::string, std::string>;

/// False for a match that the cup does not need any more.
bool is_in_bracket(const Fixture& match);

league::plain_match to_plain_match(const league::season_match& match, team_keys teams);
league::stored_season to_stored_season(const FixtureList& list);

/// Collects the rows of a division's or a cup's plan.
class row_planner {
public:
  /// @param season the stored matches, with the teams and rules after the import
  row_planner(const std::string& key, const known_season& known, const FixtureList& season);

  /// @param match in local time
  /// @param stored the same match in the season, or null
  void add(const league::season_match& match, team_keys teams, const Fixture* stored);

  league::planned_season take() && { return std::move(out_); }

private:
  bool rewards_shoot_outs_;
  /// Positions in `out_.season.matches`, and what earlier files said, by the match's number.
  std::map<uint32_t, size_t> positions_;
  std::map<uint32_t, MatchSlot> said_;
  league::planned_season out_;
};

/// Reports a match that cannot be imported as the file has it.
void leave_out_row(const league::season_match& match, league::import_code code, const phrase& why,
                   season_update& plan);

} // namespace touchline::server
