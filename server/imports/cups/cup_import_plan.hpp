// What an import does to a cup. A cup's matches exist only once their round is drawn, so the plan
// holds the file's matches, and each is compared with the cup's when its turn comes.
#pragma once

#include "league/cup_files/cup_layout.hpp"
#include "server/imports/cups/cup_matching.hpp"
#include "server/imports/divisions/season_update.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// A cup as a file describes it.
struct cup_description {
  CupFormat format;
  /// The draws of another program's file, by team.
  std::vector<CupDraw> draws;
  /// The draws of Touchline's own export, by position.
  std::vector<RecordedDraw> recorded;
  /// The key of the team that won the cup in the file, if it is known.
  std::string winner;
};

struct cup_import_plan {
  /// The first step, which creates or changes the cup, with the report so far.
  season_update update;
  known_season known;
  /// The cup's rules, and the file's teams with the keys and names that they have in the league.
  FixtureList season;
  std::vector<knock_out_row> matches;
  bool takes_corrections = false;
  /// False if the cup has other draws than the file. Only its existing matches are updated then.
  bool follows_file = false;
  /// A round that an earlier file listed only in part is drawn again. 0 for none.
  uint32_t redrawn_stage = 0;
  /// Only the draws that the cup does not have yet.
  cup_description missing;
  std::vector<Adjustment> adjustments;
  std::vector<Withdrawal> withdrawals;
  /// Set if corrections may give the cup the file's draws. Plans the file again after them.
  decltype(season_update::next) again;
};

/// The format and draws of a cup that was read from another program's file.
/// @param teams for each of the file's
cup_description describe_cup(const league::season_file& file, const league::cup_layout& layout,
                             const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// The rules of a new cup: the points and tie-breaks that the file suggests, unless the caller has
/// chosen others.
SeasonRules rules_of_new_cup(const league::season_file& file, const import_target& target,
                             const import_choice& choice,
                             const google::protobuf::RepeatedPtrField<TeamRef>& teams);

/// Gives the teams that an export's rules and format name the keys that they have in `league`, and
/// removes what belongs only to the league that it came from.
void adopt_cup_export(const std::map<std::string, std::string>& keys, const std::string& league,
                      FixtureList& exported);

/// Compares a file with what the league knows. The file may also be a plain list of matches, if
/// the cup exists. Fails if the cup's rules would not give the file's pairings.
tl::expected<season_update, refusal> plan_cup_import(const league::season_file& file,
                                                     const import_target& target,
                                                     const known_season& known,
                                                     const import_choice& choice,
                                                     const std::string& file_name);

/// The first step. It announces every change to the matches, which later steps make round by round.
season_update first_cup_step(cup_import_plan plan);

} // namespace touchline::server
