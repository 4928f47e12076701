// How the treasury links entries that do not name each other: those of earlier releases and their
// clients, and all entries until an upgrade to revision 5 is finished.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"

namespace touchline::actors {

/// The invoice that a refund cancels if it is matched by amount and reason; null for none.
const MoneyEntry* fine_with_amount_of(const TeamFine& refund, const Treasury& records);

/// Before revision 5: ends the proposal, or reverses the invoice, that has a refund's amount.
void refund_by_amount(const TeamFine& refund, bookkeeper& books);

} // namespace touchline::actors
