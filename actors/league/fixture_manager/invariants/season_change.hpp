// A season before and after a decision, without a copy of it.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"

#include <cstdint>
#include <map>
#include <span>
#include <string>

namespace touchline::actors {

/// What a decision is, which its events do not always show.
enum class decision_kind : uint8_t {
  ordinary,
  undo,
  /// Part of the undo of an import that split the division. Its last step undoes the split.
  undo_with_split,
};

/// The matches and rules that a decision changes. The season and the events must outlive it.
class season_change {
public:
  using changed_matches = std::map<uint32_t, const Fixture*>;

  season_change(const FixtureManagerState& season, std::span<const FixtureManagerEvent> events,
                decision_kind kind = decision_kind::ordinary);

  season_change(const season_change&) = delete;
  season_change& operator=(const season_change&) = delete;

  const FixtureManagerState& before() const { return before_; }
  decision_kind kind() const { return kind_; }

  /// The changed and added matches as they are afterwards, by number.
  const changed_matches& matches() const { return matches_; }

  /// A changed match as it was before. Null if the decision adds it.
  const Fixture* earlier(const Fixture& match) const;

  /// A match of the season as it is afterwards.
  const Fixture& later(const Fixture& match) const;

  /// The rules afterwards.
  const SeasonRules& rules() const { return rules_ ? *rules_ : before_.rules(); }

  /// Whether the decision records rules, even if they are the same.
  bool has_rules() const { return rules_ != nullptr; }

  /// Whether it cancels a withdrawal.
  bool cancels_withdrawal() const {
    return rules().withdrawn_size() < before_.rules().withdrawn_size();
  }

  /// Whether a team moves into or out of the division.
  bool moves_team() const { return moves_team_; }

  /// Whether it reopens a season that has ended.
  bool reopens_season() const { return reopens_season_; }

  /// Whether the season has a team afterwards.
  bool has_team(const std::string& team) const;

private:
  const FixtureManagerState& before_;
  std::span<const FixtureManagerEvent> events_;
  decision_kind kind_;
  changed_matches matches_;
  /// The matches of events that have only a score.
  std::map<uint32_t, Fixture> results_;
  const SeasonRules* rules_ = nullptr;
  bool moves_team_ = false;
  bool reopens_season_ = false;
};

} // namespace touchline::actors
