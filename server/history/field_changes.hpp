// The differences between two values, and dates, in words.
#pragma once

#include "server/history/history_entry.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// "4 October" of "2026-10-04". Any other text stays as it is.
std::string spoken_date(const std::string& date);

/// One line for each field that differs between a fact's two values: "Name: Ash → Ash Town", or the
/// field's label alone if its value has no short text. Keys, revisions and divisions are left out.
std::vector<std::string> field_changes(const history_fact& fact);

} // namespace touchline::nodes
