// The IDs of a team's manual fines, by which an undo names them.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "touchline/entity.hpp"

#include <cstdint>
#include <optional>

namespace touchline::actors {

/// A team's most recent manual fines that can be undone. The treasurer can reverse older ones.
inline constexpr int max_undoable_fines = 200;

/// Null if the team does not have this fine, or no longer stores it.
const ManualFine* find_manual_fine(const TeamState& state, uint32_t id);

/// The ID that a request gets. 0 for a refund or an undo, which is not a new fine.
uint32_t id_for_fine(const TeamState& state, const TeamFine& request);

/// Why the fine that a request names cannot be refunded or reinstated. Empty if it names none.
std::optional<refusal> check_fine_undo(const TeamState& state, const TeamFine& request);

/// These apply the events `fined` and `fine_reversed`.
void store_manual_fine(TeamState& state, const TeamFine& fine);
void store_fine_reversal(TeamState& state, const ManualFine& fine);

} // namespace touchline::actors
