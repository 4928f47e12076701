// Keeps a cup's matches in step with its bracket after every decision.
#pragma once

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/fixture_manager/invariants/season_change.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace touchline::actors {

/// Consequences that a refusal or an answer lists. It counts the others.
inline constexpr size_t max_listed_consequences = 12;

/// What the sender of a command has accepted.
enum class cup_consent : uint8_t {
  none,
  /// Matches may be cancelled if they have no result.
  unplayed,
  all,
};

inline cup_consent consent_of(bool is_confirmed) {
  return is_confirmed ? cup_consent::all : cup_consent::none;
}

/// Adds to a decision what the bracket requires: new matches, walkovers against teams that have
/// withdrawn, and the cancellation or return of matches. `next` is the state after the decision's
/// events. New matches take their date and ground from `arranged` if it has their teams. A second
/// leg or replay gets no date if the planned one is too early. Refuses a tie whose results or
/// arranged dates cannot be right, a ruling without the later result that it keeps, and a
/// cancellation without consent.
decided<FixtureManagerEvent> follow_bracket(
  const FixtureManagerState& before, const FixtureManagerState& next,
  decision<FixtureManagerEvent> result, cup_consent consent,
  const google::protobuf::RepeatedPtrField<Fixture>& arranged = {});

/// Why the results of a tie in a cup or in play-offs cannot be right after a change, if so.
std::optional<refusal> check_ties(const season_change& change, const cup_model& model);

/// The matches that a decision changes or adds, as they end up.
std::vector<Fixture> matches_changed_by(const decision<FixtureManagerEvent>& made);

/// What these changes mean, as sentences. `now` is the state before them.
phrase describe_consequences(const FixtureManagerState& now, std::span<const Fixture> changed);

/// One text of several sentences.
phrase joined_sentences(std::vector<phrase> sentences);

} // namespace touchline::actors
