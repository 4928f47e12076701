#include "league/cups/cup_state.hpp"

#include <algorithm>
#include <iterator>

namespace touchline::cups {

std::vector<tie_leg> legs_of(const std::vector<needed_match>& matches, team first) {
  std::vector<tie_leg> legs;
  legs.reserve(matches.size());
  for (const auto& x : matches)
    legs.push_back({x.match.home == first, x.match.result, x.match.is_void});
  return legs;
}

std::vector<needed_match> matches_of_round(const cup_round& round) {
  std::vector<needed_match> all;
  const auto add = [&all](const auto& tie_or_group) {
    std::ranges::copy_if(tie_or_group.matches, std::back_inserter(all),
                         [](const needed_match& x) { return x.match.home != no_team; });
  };
  std::ranges::for_each(round.ties, add);
  std::ranges::for_each(round.groups, add);
  std::ranges::stable_sort(all, {}, &needed_match::day);
  return all;
}

bool has_withdrawn(const cup_state& cup, team who) {
  return has_left_by(cup, who, max_cup_rounds);
}

bool has_left_by(const cup_state& cup, team who, std::size_t round) {
  return std::ranges::any_of(
    cup.withdrawn, [&](const cup_withdrawal& x) { return x.who == who && x.round <= round; });
}

league::award walkover_in(const cup_state& cup, const cup_match& match) {
  if (has_withdrawn(cup, match.home))
    return has_withdrawn(cup, match.away) ? league::award::nobody : league::award::away;
  return has_withdrawn(cup, match.away) ? league::award::home : league::award::by_goals;
}

int first_seed_in(std::size_t round) {
  // Room for the round's entrants, and after them for the teams from its groups.
  constexpr int seeds_per_round = 4 * static_cast<int>(max_cup_teams);
  return -static_cast<int>(round) * seeds_per_round;
}

int first_seed_after(std::size_t round) {
  return first_seed_in(round) + static_cast<int>(max_cup_teams);
}

} // namespace touchline::cups
