// Finds the entries that commands name by their numbers, or says why they cannot be used.
#pragma once

#include "actors/league/treasury/bookkeeper.hpp"

#include <cstdint>
#include <string>

namespace touchline::actors {

/// The refusal for an entry that is not in force any more.
refusal already_reversed(const MoneyEntry& entry);

/// The refusal for an entry that does not exist, or that has left with a closed year.
refusal missing_entry(uint32_t number, const bookkeeper& books);

/// The fee or fine in force that a command names, or why it cannot be used.
tl::expected<const MoneyEntry*, refusal> named_invoice(uint32_t number, const bookkeeper& books);

/// A team's share of an invoice, less its credit notes.
int64_t share_after_credit_notes(const MoneyEntry& invoice, const std::string& team,
                                 const bookkeeper& books);

} // namespace touchline::actors
