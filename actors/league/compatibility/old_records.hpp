// Seasons as release 0.2.0 stored them. It wrote the cause of a change into its reason, and packed
// a match's place in the posted list into one text. Only this module knows that wording.
//
// The reading functions must stay while data or exports of 0.2.0 can be opened.
// `write_old_decision` can go when rolling upgrades from 0.2.0 are no longer supported.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "touchline/entity.hpp"

#include <string_view>

namespace touchline::actors {

/// The reason of the adjustments that halve points at a split.
inline constexpr std::string_view old_halving_reason
  = "half of the points go on after the league was divided";

/// Converts a state to typed causes. A state that has them stays as it is.
FixtureManagerState with_typed_causes(FixtureManagerState state);

/// Converts the `listed` texts and the halving adjustments in any message, at any depth: in an
/// answer of an older node, in an exported season, or in a copy of a season's rules.
void read_old_fields(google::protobuf::Message& message);

/// Fills in `listed`, which import.list has always answered with.
void add_listed_text(Fixture& match);

/// Rewrites a decision's events and messages so that release 0.2.0 can read them. `before` has the
/// season's rules before the decision.
void write_old_decision(const SeasonRules& before, decision<FixtureManagerEvent>& made);

} // namespace touchline::actors
