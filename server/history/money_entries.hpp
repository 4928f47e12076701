// The history entries about a league's fees, payments, credit notes and closed years.
#pragma once

#include "server/history/history_entry.hpp"

namespace touchline::server {

/// Whether facts of this kind come from the treasury.
bool is_money_kind(HistoryEntry::Kind kind);

/// Such a fact in a sentence.
phrase money_sentence(const history_fact& fact);

} // namespace touchline::server
