#include "actors/league/fixture_manager/promotion_places.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

using state = FixtureManagerState;
using keys = google::protobuf::RepeatedPtrField<std::string>;

} // namespace

bool names_team(const keys& teams, const std::string& team) {
  return std::ranges::find(teams, team) != teams.end();
}

bool is_passed_over(const state& now, const std::string& team) {
  return names_team(now.division().promotion().skipped(), team);
}

keys promoted_directly(const state& now, const keys& table) {
  const auto& rules = now.rules();
  const auto end = std::max<int64_t>(rules.promoted(), int64_t{table.size()} - rules.relegated());
  keys result;
  for (int i = 0; i < table.size() && i < end && std::cmp_less(result.size(), rules.promoted());
       ++i)
    if (!is_passed_over(now, table[i]))
      *result.Add() = table[i];
  return result;
}

keys qualifiers_of(const state& now, const InfoSeasonCompleted& outcome) {
  std::vector<const Standing*> rows;
  for (const auto& x : outcome.table())
    if (!names_team(outcome.promoted(), x.team()))
      rows.push_back(&x);
  if (!now.division().promotion().skipped().empty())
    std::ranges::stable_sort(rows, {}, [&](const Standing* x) {
      return std::pair{names_team(outcome.relegated(), x->team()), is_passed_over(now, x->team())};
    });
  rows.resize(std::min<size_t>(rows.size(), now.rules().play_offs()));
  keys result;
  for (const auto& x : outcome.table())
    if (std::ranges::count(rows, &x) > 0)
      *result.Add() = x.team();
  return result;
}

} // namespace touchline::actors
