// The IDs of a season's rulings, and which of them an undo retracts (ADR 140). A handler only says
// what is special about its decision, and `number_ruling` completes that for every decision.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::actors {

/// The rulings about one match that can be undone in turn. Beyond that, the oldest is forgotten.
inline constexpr int max_rulings_in_force = 64;

/// The ID of the latest ruling in force about a match. 0 if there is none, or it has no ID.
uint32_t ruling_in_force(const FixtureManagerState& season, uint32_t number);

/// The same if that ruling gave the match a result when it had none, and otherwise 0.
uint32_t first_result_in_force(const FixtureManagerState& season, uint32_t number);

/// The IDs of an import's rulings that are in force about a match.
std::vector<uint32_t> rulings_of_import(const FixtureManagerState& season,
                                        const SeasonImport& import, uint32_t number);

/// Refuses to undo a ruling that the season has not made.
std::optional<refusal> check_ruling_exists(const FixtureManagerState& season, uint32_t id);

/// Makes a decision the undo of a ruling. It does nothing if `id` is 0 or there are no events.
void retract_ruling(uint32_t id, decision<FixtureManagerEvent>& made);

/// Adds what the league has said about a match to a decision that has events.
void add_ruling_terms(SeasonRuling::Terms terms, decision<FixtureManagerEvent>& made);

/// Gives a decision its ruling, if it changes matches, rules, the name or a cup's set-up.
void number_ruling(const FixtureManagerState& season, const header& head,
                   decision<FixtureManagerEvent>& made);

/// The ruling of a decision or record. Its ID is 0 if there is none.
const SeasonRuling& ruling_in(const std::vector<FixtureManagerEvent>& events);

/// Applies an event's ruling, if it has one, before the event itself.
void apply_ruling(const FixtureManagerEvent& event, FixtureManagerState& season);

} // namespace touchline::actors
