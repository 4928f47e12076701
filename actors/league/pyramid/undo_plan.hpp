// What undoing a rollover changes, worked out from what the league's seasons report. Only details
// depend on the rollover's own trace, so rollovers of earlier releases can be undone too.
#pragma once

#include "actors/league/pyramid/pyramid.pb.h"
#include "actors/league/pyramid/rollover_messages.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// The trace of a rollover that is about to be carried out. `earlier` is kept if it is of the same
/// season, because season.remove leaves teams where the first attempt put them.
RolloverTrace trace_rollover(const rollover_input& input, const RolloverPlan& plan,
                             const RolloverTrace& earlier);

/// A view of a task of rollover.undo, as far as its reports have arrived. The arguments must
/// outlive it.
class undo_plan {
public:
  undo_plan(const League& league, const PyramidTask& task, const RolloverTrace& trace);

  /// The seasons that may have been rolled over. These are asked first.
  std::vector<season_address> seasons_to_inspect() const;

  /// The divisions that played the season that becomes current again.
  const std::vector<const SeasonContents*>& previous() const { return previous_; }

  /// The key of the season that is removed; empty if no division has it any more.
  const std::string& next_season() const { return next_season_; }

  /// Refuses a season that was not followed by another, or by different ones, and a rollover that
  /// has carried a joined league's teams.
  std::optional<refusal> check_previous() const;

  /// The divisions and cups that have the new season.
  std::vector<season_address> seasons_to_remove() const;

  /// The desks of divisions that season.remove has taken the new season from already.
  std::vector<season_address> abandoned_desks() const;

  /// Refuses a new season that has a result or a report, or that another season has followed.
  std::optional<refusal> check_next() const;

  /// The moves that put teams back.
  std::vector<registration_move> moves() const;

  /// Takes back the rollover's new names, and tells the previous season about any others.
  std::vector<TeamUpdate> renamings() const;

  /// The answer, with what is discarded and kept.
  RolloverUndone summary() const;

private:
  /// By key: where each team belongs, and under which name the previous season knows it.
  std::map<std::string, TeamDirectory::Team> restored_teams() const;

  const TeamDirectory& directory() const;

  const League& league_;
  const PyramidTask& task_;
  const RolloverTrace& trace_;
  std::vector<const SeasonContents*> previous_;
  /// Sorted by key.
  std::vector<const SeasonContents*> next_;
  std::string next_season_;
};

} // namespace touchline::actors
