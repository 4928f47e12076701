#include "actors/league/match_desk/carried/carried_suspensions.hpp"

#include "actors/league/compatibility/copied_suspensions.hpp"
#include "actors/league/match_desk/carried/suspension_parts.hpp"
#include "actors/league/match_desk/departed_teams.hpp"
#include "actors/league/people/person_index.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

namespace {

bool starts_before_all_matches(const MatchDeskState& desk, const Suspension& x) {
  return std::ranges::all_of(desk.matches(), [&x](const DeskMatch& match) {
    return match.fixture().date().empty() || x.date() <= match.fixture().date();
  });
}

void drop_changed_parts(const MatchDeskState& desk, const std::vector<Suspension>& imposed,
                        std::vector<Suspension>& parts) {
  for (const auto& decided : imposed) {
    if (decided.carried_from().empty())
      continue;
    const auto person = person_with(desk.people(), decided.player());
    std::erase_if(parts, [&](const Suspension& x) {
      return have_common_origin(x, decided)
             && (are_for_same_player(x, decided)
                 || (!x.player().empty() && std::ranges::contains(person.ids(), x.player())));
    });
  }
}

std::vector<Suspension> summed_parts(const MatchDeskState& desk,
                                     const std::vector<Suspension>& parts) {
  std::vector<Suspension> sums;
  for (const auto& part : parts) {
    const auto sum = std::ranges::find_if(sums, [&](const Suspension& x) {
      return x.team() == part.team() && are_for_same_player(x, part)
             && starts_before_all_matches(desk, x) && starts_before_all_matches(desk, part);
    });
    if (sum == sums.end())
      sums.push_back(part);
    else
      add_to_suspension(part, *sum);
  }
  return sums;
}

} // namespace

void store_carried(const DeskCarry& carry, MatchDeskState& desk) {
  auto& all = *desk.mutable_carried();
  if (const auto at = std::ranges::find(all, carry.from_league(), &DeskCarry::from_league);
      at != all.end())
    all.erase(at);
  if (carry.suspensions().empty() && carry.copied().empty())
    return;
  *all.Add() = carry;
  std::ranges::sort(all, {}, &DeskCarry::from_league);
}

std::vector<Suspension> imposed_and_carried(const MatchDeskState& desk) {
  std::vector<Suspension> all{desk.suspensions().begin(), desk.suspensions().end()};
  std::vector<Suspension> parts;
  for (const auto& carry : desk.carried())
    parts.append_range(without_copied_suspensions(carry, all));
  for (auto* list : {&all, &parts})
    for (auto& x : *list)
      x.set_team(std::string{continuing_team(desk, x.team())});
  drop_changed_parts(desk, all, parts);
  all.append_range(summed_parts(desk, parts));
  return all;
}

} // namespace touchline::actors
