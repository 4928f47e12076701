// The steps of `plan_rollover` that are about single teams: where each one goes, and what it is
// called there.
#pragma once

#include "actors/league/pyramid/rollover_input.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// A team while its next season is planned. Divisions are indexes into those of the input.
struct next_team {
  PlannedTeam planned;
  /// Nothing for a new team.
  std::optional<size_t> from;
  /// Nothing when it leaves the league.
  std::optional<size_t> to;
  /// Null unless the secretary has decided about it.
  const Placement* placement = nullptr;
  /// Null when it has none, or the league does not separate a club's teams.
  const Club* club = nullptr;
  /// Null unless a team decision has settled its next season. A placement comes first.
  const AgreedChange* agreed = nullptr;
  /// It withdrew or was expelled.
  bool has_withdrawn = false;
  /// Orders the teams that move in the same way from the same division.
  size_t order = 0;
};

/// A plan that is being made.
struct rollover_draft {
  const rollover_input& input;
  std::vector<next_team> teams;
  RolloverPlan plan;

  const std::string& name_of(size_t division) const {
    return input.divisions[division].division.name();
  }

  void add_issue(RolloverIssueKind kind, size_t division, bool blocks, const phrase& text) {
    add_issue(kind, input.divisions[division].division.league(), blocks, text);
  }

  void add_issue(RolloverIssueKind kind, const std::string& key, bool blocks, const phrase& text) {
    auto& issue = *plan.add_issues();
    issue.set_kind(kind);
    issue.set_league(key);
    issue.set_blocks(blocks);
    issue.set_text(text);
    issue.set_phrase(text.json());
  }
};

/// Promotes and relegates by the final tables. A team with a placement keeps its destination, and
/// still takes up the place that it has earned.
void move_by_tables(rollover_draft& draft);

/// Gives new teams, and those of joined leagues, keys and names that no other team has.
void name_teams(rollover_draft& draft);

} // namespace touchline::actors
