// What an import did to the rules of a season, told apart from what people decided since.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/administration/imports.hpp"
#include "messages/league/values.hpp"

#include <map>
#include <string>
#include <vector>

namespace touchline::actors {

/// `from` without one equal decision for each of `gone`.
template <class Decisions, class Others>
Decisions without_each(const Decisions& from, const Others& gone) {
  std::map<std::string, int> left;
  for (const auto& x : gone)
    ++left[x.SerializeAsString()];
  std::vector<typename Decisions::value_type> kept;
  for (const auto& x : from)
    if (--left[x.SerializeAsString()] < 0)
      kept.push_back(x);
  return Decisions(kept.begin(), kept.end());
}

/// Whether an import has created its season, and is not complete yet.
inline bool is_creating_season(const SeasonImport& import) {
  return !import.has_rules_before() && !import.has_rules_after();
}

/// Whether the season's latest import has begun and is not complete yet.
inline bool is_import_running(const FixtureManagerState& season) {
  return !season.imports().empty() && !season.imports().rbegin()->has_rules_after();
}

/// Whether a finished import has split an existing season, so that its undo removes the split.
bool has_made_split(const SeasonImport& import);

/// Adds a record to its import, or forgets an import that is undone. Defined in imports.cpp.
void apply_import(const ImportRecord& record, FixtureManagerState& now);

/// `rules` without the points, withdrawals, split and number of meetings that an import brought.
/// Nothing is known of one that was not finished.
SeasonRules without_import(SeasonRules rules, const SeasonImport& import);

/// Whether one of the two teams of a match has withdrawn, by these rules.
bool has_withdrawn_team(const SeasonRules& rules, const Fixture& match);

} // namespace touchline::actors
