// The history entries about a league's fees, payments, credit notes and closed years.
#pragma once

#include "server/history/history_log.hpp"

#include <string>

namespace touchline::server {

/// Adds a league's treasury to the log's sources.
void include_money_history(history_log& log, const std::string& tenant);

/// Whether a fact comes from the treasury.
bool is_about_money(const history_fact& fact);

/// Such a fact in a sentence.
phrase money_sentence(const history_fact& fact);

} // namespace touchline::server
