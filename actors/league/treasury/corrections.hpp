// The treasurer's corrections: credit notes, reversals and document numbers.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors {

/// The fee or fine in force that a command names, or why it cannot be used.
tl::expected<const MoneyEntry*, refusal> named_invoice(uint32_t number, const bookkeeper& books);

/// A team's share of an invoice, less its credit notes.
int64_t share_after_credit_notes(const MoneyEntry& invoice, const std::string& team,
                                 const bookkeeper& books);

} // namespace touchline::actors
