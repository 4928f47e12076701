// The treasurer's corrections: credit notes and reversals.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors {

/// The entry that a command names, or why it cannot be used.
tl::expected<const MoneyEntry*, refusal> named_entry(uint32_t number, const bookkeeper& books);

/// The same for a fee or fine that is in force.
tl::expected<const MoneyEntry*, refusal> named_invoice(uint32_t number, const bookkeeper& books);

/// A team's share of an invoice, less its credit notes.
int64_t share_after_credit_notes(const MoneyEntry& invoice, const std::string& team,
                                 const bookkeeper& books);

} // namespace touchline::actors
