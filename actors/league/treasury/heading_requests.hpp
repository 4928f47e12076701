// Reads the names that a command or a new document needs. The treasury does not know them when a
// fine arrives, so it reads them just afterwards (ADR 146).
#pragma once

#include "actors/league/treasury/treasury.pb.h"
#include "touchline/entity.hpp"

#include <algorithm>
#include <cstdint>
#include <ranges>

namespace touchline::actors {

/// Stands for a command while the names for headings are read. No command's ID starts with a space.
inline constexpr const char* headings_tag = " headings";

/// Whether an entry has a document, but no heading yet.
bool lacks_heading(const MoneyEntry& entry);

/// The entries whose number is at least `first`.
inline auto entries_from(const Treasury& records, uint32_t first) {
  return std::ranges::subrange{
    std::ranges::lower_bound(records.entries(), first, {}, &MoneyEntry::entry),
    records.entries().end()};
}

/// The entries whose names are being read; null if there are none.
const PendingHeadings* pending_headings(const TreasuryState& state);

/// Makes a command wait while the league's name, teams and clubs are read.
void read_directory_for(TreasuryCommand command, const header& head,
                        decision<TreasuryEvent>& result);

/// Starts to read the names for the documents from `first_entry` on that have no heading, if any.
void request_headings(const Treasury& records, uint32_t first_entry, const header& head,
                      decision<TreasuryEvent>& result);

} // namespace touchline::actors
