#include "actors/league/fixture_manager/imported_rules.hpp"

#include "actors/league/fixture_manager/split_state.hpp"

#include <algorithm>

namespace touchline::actors {

bool has_made_split(const SeasonImport& import) {
  return import.has_rules_before() && import.rules_before().groups().empty()
         && has_split_already(import.rules_after());
}

SeasonRules without_import(SeasonRules rules, const SeasonImport& import) {
  if (!import.has_rules_before() || !import.has_rules_after())
    return rules;
  const auto& before = import.rules_before();
  const auto& after = import.rules_after();
  *rules.mutable_adjustments()
    = without_each(rules.adjustments(), without_each(after.adjustments(), before.adjustments()));
  *rules.mutable_withdrawn()
    = without_each(rules.withdrawn(), without_each(after.withdrawn(), before.withdrawn()));
  if (has_made_split(import))
    rules.clear_groups();
  // A league that was divided later stays as it is.
  if (rules.has_split() && !rules.groups().empty())
    return rules;
  if (after.has_split() && !before.has_split())
    rules.clear_split();
  if (rules.meetings() == after.meetings())
    rules.set_meetings(before.meetings());
  if (std::ranges::equal(rules.tie_breaks(), after.tie_breaks()))
    *rules.mutable_tie_breaks() = before.tie_breaks();
  return rules;
}

bool has_withdrawn_team(const SeasonRules& rules, const Fixture& match) {
  return std::ranges::any_of(rules.withdrawn(), [&match](auto& x) {
    return x.team() == match.home() || x.team() == match.away();
  });
}

} // namespace touchline::actors
