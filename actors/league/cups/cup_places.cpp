#include "actors/league/cups/cup_places.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/season_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// Halving the groups keeps a bracket free of byes. A group should have three teams, and one more
/// than qualify from it, unless the secretary planned smaller ones.
void fit_groups(CupRound& round, uint32_t planned_teams) {
  constexpr uint32_t usual_smallest_group = 3;
  const auto teams = static_cast<uint32_t>(round.entrants_size());
  auto& groups = *round.mutable_groups();
  const auto smallest = std::min(std::max(usual_smallest_group, groups.advance() + 1),
                                 planned_teams / groups.count());
  while (groups.count() > 1 && teams < groups.count() * smallest) {
    groups.set_count(groups.count() % 2 == 0 ? groups.count() / 2 : groups.count() - 1);
    groups.clear_best_placed();
  }
  if (teams <= 2 && teams < smallest)
    round.clear_groups();
  else if (teams < smallest)
    groups.set_advance(std::min(groups.advance(), 2U));
}

} // namespace

team_refs teams_after_update(const CupFormat& format, const team_refs& listed,
                             const CupUpdate& update) {
  team_refs teams;
  for (const auto& round : format.rounds())
    for (const auto& key : round.entrants())
      if (const auto at = std::ranges::find(listed, key, &TeamRef::team);
          at != listed.end() && !std::ranges::contains(update.remove_teams(), key))
        *teams.Add() = *at;
  const auto position = [&listed](const TeamRef& x) {
    return std::ranges::find(listed, x.team(), &TeamRef::team) - listed.begin();
  };
  for (const auto& x : update.add_teams()) {
    if (index_of_team(teams, x.team()))
      continue;
    *teams.Add() = x;
    const auto own = position(x);
    const auto next = std::find_if(teams.begin(), teams.end() - 1,
                                   [&](const TeamRef& y) { return position(y) > own; });
    std::rotate(next, teams.end() - 1, teams.end());
  }
  return teams;
}

uint32_t places_after_update(const CupFormat& format, const CupUpdate& update) {
  auto places = std::max(format.places(), entrants_in(format));
  auto frees_place = format.places() > 0;
  for (int i = 0; i < format.rounds_size(); ++i)
    for (const auto& key : format.rounds(i).entrants()) {
      if (!std::ranges::contains(update.remove_teams(), key))
        continue;
      if (i == 0)
        frees_place = true;
      else
        --places;
    }
  return frees_place ? places : 0;
}

tl::expected<cup_plan, phrase> plan_without_free_places(CupFormat format, const team_refs& teams) {
  auto& first = *format.mutable_rounds(0);
  if (first.has_groups())
    fit_groups(first, static_cast<uint32_t>(first.entrants_size())
                        + static_cast<uint32_t>(free_places_of(format)));
  format.clear_places();
  auto plan = replan_cup(format, 0, teams);
  for (const auto& [has_plate, has_third_place] :
       {std::pair{true, false}, {false, true}, {false, false}}) {
    if (plan)
      break;
    auto smaller = format;
    smaller.set_plate(format.plate() && has_plate);
    smaller.set_third_place(format.third_place() && has_third_place);
    plan = replan_cup(smaller, 0, teams);
  }
  return plan;
}

} // namespace touchline::actors
