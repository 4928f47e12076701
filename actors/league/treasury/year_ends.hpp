// What the end of a financial year does to the treasury's records. `close_year` decides which
// entries stay.
#pragma once

#include "actors/league/treasury/treasury.pb.h"

#include <string>

namespace touchline::actors {

/// The date after the last closed year. Empty if none is closed.
std::string first_open_date(const Treasury& records);

/// A copy without the entries that are dated after `date`.
Treasury records_until(Treasury records, const std::string& date);

/// Replaces the entries that leave with their sums and their bank lines.
void apply_year_closing(TreasuryState& state, const YearClosing& closing);

} // namespace touchline::actors
