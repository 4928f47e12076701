// What an import does to a cup. A cup's matches exist only once their round is drawn, so the plan
// holds the file's matches, and each is compared with the cup's when its turn comes.
#pragma once

#include "messages/league/competitions/cups.hpp"
#include "server/imports/divisions/season_update.hpp"

#include <tl/expected.hpp>

#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// A match of the file.
struct file_match {
  /// Its teams are places in `cup_import_plan::teams`.
  league::season_match match;
  /// From 1, or 0 if any round will do.
  uint32_t stage = 0;
  std::string pitch{};
};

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
  /// The report so far, and the aliases to add.
  season_update update;
  known_season known;
  /// The file's teams with the keys and names that they have in the league.
  google::protobuf::RepeatedPtrField<TeamRef> teams;
  std::vector<file_match> matches;
  bool takes_corrections = false;
  /// False if the cup has other draws than the file. Only its existing matches are updated then.
  bool follows_file = false;
  std::optional<CupCreate> creation;
  /// A round that an earlier file listed only in part is drawn again. 0 for none.
  uint32_t redrawn_stage = 0;
  std::optional<CupUpdate> change;
  /// Only the draws that the cup does not have yet.
  cup_description missing;
  std::vector<Adjustment> adjustments;
  std::vector<Withdrawal> withdrawals;
};

} // namespace touchline::nodes
