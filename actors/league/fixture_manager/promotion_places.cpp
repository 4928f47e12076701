#include "actors/league/fixture_manager/promotion_places.hpp"

#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

using state = FixtureManagerState;
using keys = google::protobuf::RepeatedPtrField<std::string>;

/// Whether a team withdrew before the play-offs were drawn. A league that promotes automatically
/// needs a team for every place, so it passes nobody over.
bool is_out_of_play_offs(const state& now, const std::string& team) {
  const auto& rules = now.rules();
  return rules.play_offs() > 0 && rules.pyramid().empty() && has_departed(rules, team)
         && !names_team(now.qualifiers(), team);
}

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
  auto has_free_place = false;
  for (int i = 0; i < table.size() && i < end && std::cmp_less(result.size(), rules.promoted());
       ++i) {
    // The rollover gives a place that became free too late to the team that got furthest.
    if (has_free_place && has_play_off_result(now) && names_team(now.qualifiers(), table[i]))
      break;
    if (is_out_of_play_offs(now, table[i]))
      has_free_place = true;
    else if (!is_passed_over(now, table[i]))
      *result.Add() = table[i];
  }
  return result;
}

keys qualifiers_of(const state& now, const InfoSeasonCompleted& outcome) {
  std::vector<const Standing*> rows;
  auto has_free_place = false;
  for (const auto& x : outcome.table()) {
    const auto is_out = is_out_of_play_offs(now, x.team());
    has_free_place = has_free_place || is_out;
    const auto is_too_low = has_free_place && names_team(outcome.relegated(), x.team())
                            && !names_team(now.qualifiers(), x.team());
    if (!is_out && !is_too_low && !names_team(outcome.promoted(), x.team()))
      rows.push_back(&x);
  }
  if (!now.division().promotion().skipped().empty())
    std::ranges::stable_sort(rows, {}, [&](const Standing* x) {
      return std::pair{names_team(outcome.relegated(), x->team()), is_passed_over(now, x->team())};
    });
  rows.resize(std::min<size_t>(rows.size(), now.rules().play_offs()));
  while (!is_play_off_size(static_cast<uint32_t>(rows.size())))
    rows.pop_back();
  keys result;
  for (const auto& x : outcome.table())
    if (std::ranges::count(rows, &x) > 0)
      *result.Add() = x.team();
  return result;
}

} // namespace touchline::actors
