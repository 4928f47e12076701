// Turns the events of a season into typed facts.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "server/history/history_entry.hpp"

#include <vector>

namespace touchline::server {

/// Follows a season from its first event.
class season_follower {
public:
  /// Applies the next event and adds what it says to `out`.
  void take(const actors::FixtureManagerEvent& event, std::vector<history_fact>& out);

  /// Completes the facts of a record after its last event. `message` is the number of its cause.
  void end_record(uint32_t message, std::vector<history_fact>& facts) const;

  /// Brings the counts of results in `state` up to date.
  void finish();

  /// The season after the events so far, without the decisions that decision.undo remembers.
  const actors::FixtureManagerState& state() const { return state_; }

private:
  history_fact& add(HistoryEntry::Kind kind, std::string reason = {});
  void add_match(HistoryEntry::Kind kind, const Fixture* before, const Fixture& after);
  void add_decisions(const SeasonRules& after, const std::string& reason);
  void add_ends(const actors::FixtureManagerEvent& event);
  void add_cup_format(const CupFormat& after);
  void add_cup_draw(HistoryEntry::Kind kind, uint32_t stage, const RecordedDraw* after);
  void describe(const actors::FixtureManagerEvent& event);
  void learn_names(const google::protobuf::RepeatedPtrField<TeamRef>& teams);
  const Fixture* match(uint32_t number) const;

  actors::FixtureManagerState state_;
  std::shared_ptr<const history_names> names_ = std::make_shared<const history_names>();
  std::vector<history_fact>* out_ = nullptr;
};

} // namespace touchline::server
