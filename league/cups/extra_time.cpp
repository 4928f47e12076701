#include "league/cups/extra_time.hpp"

#include <algorithm>
#include <vector>

namespace touchline::cups {

bool ends_level(const cup_state& cup, const cup_match& match, const match_result& result) {
  const auto& plan = cup.format.rounds[match.round];
  if (plan.has_groups())
    return false;
  std::vector<tie_leg> legs(match.leg + 1);
  legs.back().result = result;
  if (match.leg > 0)
    for (const auto& other : cup.matches)
      if (other.round == match.round && other.tie == match.tie && other.leg < match.leg
          && std::minmax(other.home, other.away) == std::minmax(match.home, match.away))
        legs[other.leg] = {other.home == match.home, other.result, other.is_void};
  return judge_tie(plan.rules, legs).problem == tie_problem::needs_shoot_out;
}

} // namespace touchline::cups
