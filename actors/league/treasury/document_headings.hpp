// Stores the names and the letterhead with each document, so that it never changes. The treasury
// does not know the names when a fine arrives, so it reads them just afterwards (ADR 146).
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/club_accounts.hpp"

#include <cstdint>

namespace touchline::actors {

/// The entries whose names are being read; null if there are none.
const PendingHeadings* pending_headings(const TreasuryState& state);

/// Makes a command wait while the league's name, teams and clubs are read.
void read_directory_for(TreasuryCommand command, const header& head,
                        decision<TreasuryEvent>& result);

/// Starts to read the names for the documents from `first_entry` on that have no heading, if any.
void request_headings(const Treasury& records, uint32_t first_entry, const header& head,
                      decision<TreasuryEvent>& result);

/// Adds the missing headings. The documents before `first_new_entry` were issued by an earlier
/// release, without an address or a tax note.
void add_headings(uint32_t first_new_entry, const club_accounts& accounts, bookkeeper& books);

/// Adds the headings that were pending, and lets the clubs' credit pay the new fines.
decided<TreasuryEvent> complete_headings(const TreasuryState& state, const PendingHeadings& pending,
                                         const LeagueTeamList& directory, const header& head);

} // namespace touchline::actors
