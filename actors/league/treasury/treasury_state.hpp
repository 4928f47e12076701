// How events change a treasury's state, and what follows directly from that state.
#pragma once

#include "actors/league/treasury/treasury.pb.h"

#include <cstddef>
#include <cstdint>

namespace touchline::actors {

/// Applies an event to the treasury's state.
void apply_treasury_event(TreasuryState& state, const TreasuryEvent& event);

/// The number of the latest entry, or 0.
uint32_t last_entry_of(const TreasuryState& state);

/// The numbers that were last given out, or set.
DocumentNumbers last_numbers_of(const TreasuryState& state);

/// The numbers that the next documents get.
DocumentNumbers next_numbers_of(const TreasuryState& state);

/// The size that counts towards `max_treasury_bytes`.
size_t treasury_bytes(const TreasuryState& state);

/// A copy without entries and balances, for a decision whose cost must not grow with them.
TreasuryState without_entries(const TreasuryState& whole);

} // namespace touchline::actors
