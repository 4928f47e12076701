// Chooses the clubs that are reminded to pay.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"
#include "actors/league/treasury/club_accounts.hpp"

#include <cstdint>

namespace touchline::actors {

/// The clubs that owe money in any currency, except those reminded in the last `pause_days`.
tl::expected<MailDemand, refusal> choose_debtors(const MoneyRemind& request, uint32_t pause_days,
                                                 const club_accounts& accounts,
                                                 const bookkeeper& books);

/// Starts the timer for tomorrow morning's check, or cancels it if reminders are off.
void schedule_reminders(const MoneySettings& settings, const std::string& time_zone,
                        const header& head, decision<TreasuryEvent>& result);

} // namespace touchline::actors
