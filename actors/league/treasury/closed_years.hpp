// Closes a financial year. Its entries leave the treasury's state, except for those that can still
// be paid or corrected, and are read from the treasury's stream when needed (ADR 146).
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"
#include "messages/league/money/corrections.pb.h"

#include <optional>
#include <string>

namespace touchline::actors {

/// Refuses a date in a closed year. Today is accepted, and so is the date of a bank line that the
/// treasury would still recognise: both are booked on the first open date.
std::optional<refusal> check_open_date(const std::string& date, bool has_bank_line,
                                       const bookkeeper& books);

/// Records the closing, with the entries that stay.
tl::expected<ClosedYear, refusal> close_year(const MoneyClose& request,
                                             const LeagueTeamList& directory, bookkeeper& books);

} // namespace touchline::actors
