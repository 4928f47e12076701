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

#include <tl/expected.hpp>

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace touchline::server {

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
  /// The teams that earlier seasons of the same file create.
  std::vector<TeamCreate> earlier_teams;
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

  auto& add_team(const std::string& key, const std::string& name) {
    auto& names = *(teams ? *teams : teams.emplace()).add_teams();
    names.set_team(key);
    names.set_name(name);
    return names;
  }

  /// The import that was interrupted, or is being sent. Null if the newest one is complete.
  const SeasonImport* unfinished_import() const;
};

/// One thing that an import does, or does not do, to a match.
struct match_change {
  uint32_t number = 0;
  std::string match; ///< "Ash v Bay"
  phrase before;     ///< what the league has; empty for nothing
  phrase after;      ///< what the file has
  /// A later step of the import makes the change, and reports it in place of this entry.
  bool is_announced = false;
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

/// A command of an import. The sender adds the keys, and to an ImportRecord the import's ID.
using import_message
  = std::variant<SeasonUpdate, FixtureListGenerate, FixtureAdd, FixtureRemove, FixtureUpdate,
                 ResultCreate, ResultCorrect, ResultWithdraw, TableAdjust, TeamWithdraw,
                 SeasonClose, CupCreate, CupUpdate, CupDraw, CupCancelDraw, ImportRecord,
                 SeasonReopen, SeasonRestore, SeasonRemove>;

/// A command whose refusal goes into the report, without stopping the import.
struct import_command {
  import_message message;
  phrase label;
  uint32_t number = 0; ///< of its match, if it has one
};

/// One step of an import or its undo, in the order in which it is sent, with its report.
struct season_update {
  std::string league;
  std::string season;
  std::string league_name;
  /// Differs for each state of the season. The IDs of the commands begin with it.
  std::string scope;
  std::vector<TeamCreate> teams;
  /// Commands that must all succeed. They are rehearsed before anything is sent.
  std::vector<import_message> opening;
  /// The matches before the step, and what the file newly says. Only an import has an ID here.
  ImportRecord record;
  std::vector<import_command> commands;
  /// Plans the next step, for the matches that the season draws after this one: a cup's rounds,
  /// those after a split, or play-offs. Empty in the last step.
  std::function<tl::expected<season_update, refusal>(const known_season&)> next;
  std::vector<TeamAlias> aliases;
  /// Whether later steps change something.
  bool has_later_changes = false;
  /// Points adjustments in all steps.
  size_t adjustments = 0;
  /// Matches that are skipped unless the season draws them, with the reason.
  std::vector<std::pair<league::file_place, phrase>> waiting;
  /// What the check of the plan needs. Empty while a team is in question.
  league::planned_season planned;
  /// The new and changed matches as they will be.
  std::vector<Fixture> merged;
  /// A division as it will be.
  FixtureList after;
  /// Matches that the league has numbered, before the step and after its opening.
  uint32_t fixtures_before = 0;
  uint32_t fixtures_after = 0;
  /// The first result that the league has otherwise, for who may not leave it so.
  std::optional<refusal> other_result;
  update_report report;
  /// The season is new and no match has a date. The last of the report's questions says so.
  bool lacks_dates = false;
  /// Set for a cup: the cup after the import. In a preview, it has only the teams and the winner
  /// that the file shows.
  std::optional<Cup> cup;

  /// Whether there is nothing to be said.
  bool is_empty() const;

  /// The fixture list that the opening posts, or null.
  const FixtureListGenerate* list() const;

  /// Differs if the plan's changes do.
  std::string fingerprint() const;
};

/// The lists of a report that say what happens to matches.
inline constexpr std::array match_change_lists{&update_report::new_matches, &update_report::moved,
                                               &update_report::called_off,  &update_report::results,
                                               &update_report::corrected,   &update_report::kept};

/// Whether two messages are equal.
inline bool has_same_bytes(const google::protobuf::Message& a, const google::protobuf::Message& b) {
  return a.SerializeAsString() == b.SerializeAsString();
}

} // namespace touchline::server
