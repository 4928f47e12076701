// What an import did to the rules of a season, told apart from what people decided since.
#pragma once

#include "messages/league/administration/imports.hpp"
#include "messages/league/values.hpp"

namespace touchline::actors {

/// `rules` without the points, withdrawals, split and number of meetings that an import brought.
/// Nothing is known of one that was not finished.
SeasonRules without_import(SeasonRules rules, const SeasonImport& import);

/// Whether one of the two teams of a match has withdrawn, by these rules.
bool has_withdrawn_team(const SeasonRules& rules, const Fixture& match);

} // namespace touchline::actors
