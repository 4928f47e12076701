// The differences between two values, and dates, in words.
#pragma once

#include "server/history/history_entry.hpp"
#include "touchline/phrase.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// "4 October" of "2026-10-04". Any other text stays as it is.
phrase spoken_date(const std::string& date);

/// "4 October", or "4 October to 11 October".
phrase spoken_dates(const DateRange& dates);

/// One line for each field that differs between a fact's two values: "Name: Ash → Ash Town", or the
/// field's label alone if its value has no short text. Keys, revisions and divisions are left out.
std::vector<phrase> field_changes(const history_fact& fact);

} // namespace touchline::server
