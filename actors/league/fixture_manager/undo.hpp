// What the history needs to know about season.restore before it offers it.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/administration/undo.hpp"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>

namespace touchline::actors {

/// The most matches of one season.restore.
inline constexpr int max_restored_matches = 1'024;

/// The revision of a season's name, rules and decisions.
uint32_t rules_revision(const FixtureManagerState& season);

/// Why a season.restore in a division would be refused, if it would. It copies the season only for
/// an undo of its rules or its end, or after a play-off draw.
std::optional<refusal> check_restore(const FixtureManagerState& season,
                                     const SeasonRestore& message, const header& head = {});

} // namespace touchline::actors
