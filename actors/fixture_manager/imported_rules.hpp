// What an import did to the rules of a season, told apart from what people decided since.
#pragma once

#include "messages/imports.hpp"
#include "messages/values.hpp"

namespace touchline::actors {

/// `rules` without the points, withdrawals, split and number of meetings that an import brought.
/// Nothing is known of one that was not finished.
SeasonRules without_import(SeasonRules rules, const SeasonImport& import);

} // namespace touchline::actors
