// Checks of the treasury's commands that need no state. Each returns what is wrong, if anything.
#pragma once

#include "messages/league/money/corrections.pb.h"
#include "messages/league/money/treasury.pb.h"
#include "touchline/header.hpp"
#include "touchline/phrase.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

std::optional<phrase> check_charge(const ChargeCreate& charge, const header& head);
std::optional<phrase> check_payments(const PaymentRecord& record, const header& head);
std::optional<phrase> check_reduction(const ChargeReduce& request);
std::optional<phrase> check_money_undo(const MoneyUndo& request);
std::optional<phrase> check_closing(const MoneyClose& request, const header& head);
std::optional<phrase> check_money_settings(const MoneySettings& settings);

/// The note of a payment, or the reason for a reversal.
std::optional<phrase> check_entry_note(const std::string& note);

/// The league has never had a team with this key.
phrase no_club_account(const std::string& team);

} // namespace touchline::actors
