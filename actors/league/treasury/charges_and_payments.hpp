// Turns fees into invoices for clubs, and divides a club's payments between its teams.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/club_accounts.hpp"

namespace touchline::actors {

/// Enters one invoice for each club. After a refusal, `books` must be discarded.
tl::expected<MoneyEntries, refusal> enter_charge(const ChargeCreate& charge,
                                                 const club_accounts& accounts, bookkeeper& books);

/// Pays a new invoice with the credit of the club's other teams, so that its teams owe nothing for
/// it if they leave the club.
void pay_from_club_credit(const MoneyEntry& invoice, const club_accounts& accounts,
                          bookkeeper& books);

/// Leaves out the bank lines that are already recorded. Refuses to write off more than a club
/// owes, or to refund more than it has paid.
tl::expected<MoneyEntries, refusal> enter_payments(const PaymentRecord& record,
                                                   const club_accounts& accounts,
                                                   bookkeeper& books);

} // namespace touchline::actors
