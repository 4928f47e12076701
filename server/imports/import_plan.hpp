// What an import is given, what it says to the actors, and what it reports.
#pragma once

#include "league/files/checks/planned_season.hpp"
#include "league/files/season_reader.hpp"
#include "league/files/seasons/team_matching.hpp"
#include "messages/league/administration/imports.hpp"
#include "messages/league/administration/undo.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/cups.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/error.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// What the caller of an import decides.
struct import_choice {
  league::reading_choice reading;
  league::rule_choice rules;
  /// Rules that are written out, in the place of a rule set's name.
  std::optional<SeasonRules> written_rules;
  /// Key of the league and of the season; empty where they follow from the file.
  std::string league;
  std::string season;
  /// Names of the file, and the team of the league that each is: its name or key, or nothing for a
  /// new team.
  std::map<std::string, std::string> teams;
  /// Results that the file has otherwise than the league are taken from the file.
  bool corrections = false;
  /// Half of the points go on when the league is divided.
  bool points_halved = false;
  /// Points that the file says the league took or gave.
  std::vector<league::point_decision> points;
  /// A replay goes on where the league has another result than the file, and leaves it.
  bool keep_recorded = false;
  /// A replay under other rules is a league of its own, beside that of the file.
  bool own_league = false;
  /// Warnings that an earlier plan of the same import gave, for the report.
  std::vector<phrase> notes;
};

/// What a league knows before an import; absent where there is nothing.
struct known_season {
  std::optional<Aliases> teams;
  std::optional<FixtureList> list;
  std::optional<Imports> imports;
};

/// One thing that an import does, or does not do, to a match.
struct match_change {
  uint32_t number = 0;
  std::string match; ///< "Ash v Bay"
  phrase before;     ///< what the league has; empty for nothing
  phrase after;      ///< what the file has
};

/// What an import does, in people's words.
struct update_report {
  std::vector<std::string> new_teams;
  std::vector<phrase> other_names; ///< names of the file that are read as those of teams
  std::vector<match_change> new_matches;
  std::vector<match_change> moved;
  std::vector<match_change> called_off;
  std::vector<match_change> results;
  std::vector<match_change> corrected;
  /// Results and days that stay as the league has them, though the file has others.
  std::vector<match_change> kept;
  std::vector<league::import_error> left_out;
  /// Matches that are not stored although nothing is wrong with their rows, with the reason.
  std::vector<std::pair<league::file_place, phrase>> skipped;
  std::vector<phrase> notes;
  /// What only the caller can say. Nothing is done as long as there is a question.
  std::vector<phrase> questions;
  /// Those of the questions that a choice between teams answers.
  std::vector<league::team_choice> team_questions;
  uint32_t known_results = 0; ///< that the league has as the file does
};

/// An import of one season: its messages and its report.
struct season_update {
  std::string league;
  std::string season;
  std::string league_name;
  /// The keys of the teams that are registered in the division before the import.
  std::vector<std::string> registered;
  std::vector<TeamCreate> teams;
  std::vector<TeamAlias> aliases;
  /// Teams meet more often than the season knew, it is divided, or teams go or come back.
  std::vector<SeasonUpdate> rules;
  /// Only matches that are new or elsewhere; absent when there are none.
  std::optional<FixtureListGenerate> list;
  std::vector<FixtureAdd> additions;
  std::vector<FixtureUpdate> moves;
  /// As the season was, for who wants to take the import back.
  ImportRecord record;
  std::vector<FixtureUpdate> called_off;
  std::vector<ResultCreate> results;
  std::vector<ResultCorrect> corrections;
  std::vector<TableAdjust> adjustments;
  std::vector<TeamWithdraw> leaving;
  std::optional<SeasonClose> end;
  std::vector<ResultWithdraw> withdrawn;
  std::vector<FixtureRemove> removed;
  /// Only when an import is undone: one command for each of its matches, or the removal of the
  /// season that it created.
  std::vector<SeasonRestore> restored;
  std::optional<SeasonRemove> removal;
  /// The file has matches that the league draws by itself once all this is done: those after a
  /// split, which the report has with the number 0, or play-offs. Another plan takes them.
  bool goes_on = false;
  /// Those matches, with the reason for skipping each if the league does not draw it.
  std::vector<std::pair<league::file_place, phrase>> waiting;
  /// What the check of the plan needs. Empty while a team is in question.
  league::planned_season planned;
  /// Matches that the league has numbered, before the plan and after it.
  uint32_t fixtures_before = 0;
  uint32_t fixtures_after = 0;
  /// The file's matches after a split, once they have numbers.
  std::vector<match_change> after_split;
  /// What the file says, once all of it is done.
  ImportRecord said;
  /// The first result that the league has otherwise, for who may not leave it so.
  std::optional<refusal> other_result;
  update_report report;
  /// The season is new and no match has a date. The last of the report's questions says so.
  bool lacks_dates = false;
  /// Set for a cup, which uses none of the messages above: the cup after the import. In a preview,
  /// it has only the teams and the winner that the file shows.
  std::optional<Cup> cup;
  bool changes_cup = false;

  /// Whether there is nothing to be said.
  bool is_empty() const;
};

} // namespace touchline::nodes
