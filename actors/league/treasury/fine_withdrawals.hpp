// Withdraws and reinstates fines. A fine under the tariff is found by its key, and a manual fine by
// its ID (ADR 140).
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"

#include <cstdint>

namespace touchline::actors {

/// Withdraws the invoice or proposal that a refund names, whatever has happened to it. If the fine
/// is older than the accounts or has left with a closed year, or only part of it is refunded, the
/// refund is entered as a credit.
void withdraw_fine(const TeamFine& refund, bookkeeper& books);

/// Restores the most recently withdrawn fine with the same identity and amount, as it was before.
/// False if there is none.
bool reinstate_fine(const TeamFine& fine, bookkeeper& books);

/// The most that the treasurer has waived, credited or dismissed of the earlier fines with the same
/// key.
int64_t waived_under_key(const TeamFine& fine, const bookkeeper& books);

} // namespace touchline::actors
