// Stores the names and the letterhead with each document, so that it never changes (ADR 146).
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/club_accounts.hpp"

#include <cstdint>

namespace touchline::actors {

/// Adds the missing headings. The documents before `first_new_entry` were issued by an earlier
/// release, without an address or a tax note.
void add_headings(uint32_t first_new_entry, const club_accounts& accounts, bookkeeper& books);

/// Adds the headings that were pending, and lets the clubs' credit pay the new fines.
decided<TreasuryEvent> complete_headings(const TreasuryState& state, const PendingHeadings& pending,
                                         const LeagueTeamList& directory, const header& head);

} // namespace touchline::actors
