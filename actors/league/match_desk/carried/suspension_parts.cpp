#include "actors/league/match_desk/carried/suspension_parts.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

bool have_common_origin(const Suspension& a, const Suspension& b) {
  return std::ranges::find_first_of(a.carried_from(), b.carried_from()) != a.carried_from().end();
}

bool are_for_same_player(const Suspension& a, const Suspension& b) {
  return a.player() == b.player()
         && (!a.player().empty() || (a.team() == b.team() && a.name() == b.name()));
}

void add_to_suspension(const Suspension& part, Suspension& sum) {
  const auto earlier = std::exchange(sum, part);
  sum.set_matches(std::min(earlier.matches() + part.matches(), max_carried_matches));
  sum.set_date(std::max(earlier.date(), part.date()));
  sum.set_this_competition_only(earlier.this_competition_only() && part.this_competition_only());
  *sum.mutable_carried_from() = earlier.carried_from();
  for (const auto& origin : part.carried_from())
    if (!std::ranges::contains(earlier.carried_from(), origin))
      sum.add_carried_from(origin);
}

} // namespace touchline::actors
