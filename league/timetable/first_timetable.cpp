#include "league/timetable/first_timetable.hpp"

#include "league/simulation/counter_draw.hpp"

namespace touchline::timetable {

placed_matches first_timetable(const problem& given, std::uint64_t seed,
                               const std::vector<slot_number>& slots) {
  const auto team_at
    = league::counter_draw{seed, league::draw_purpose::timetable}.stream(0).shuffled(given.teams);
  const auto circle = given.teams % 2 == 0 ? given.teams - 1 : given.teams;
  placed_matches found;
  for (std::uint32_t place = 0; place < circle * given.meetings; ++place) {
    const auto slot = slots.empty() ? place : slots[place];
    const auto round = place % circle;
    const auto turned = place / circle % 2 == 1;
    const auto add = [&](std::uint32_t one, std::uint32_t other, bool one_at_home) {
      const auto home = team_at[one_at_home != turned ? one : other];
      const auto away = team_at[one_at_home != turned ? other : one];
      found.push_back({static_cast<team_number>(home), static_cast<team_number>(away),
                       static_cast<slot_number>(slot)});
    };
    if (circle < given.teams)
      add(round, circle, round % 2 == 0);
    for (std::uint32_t distance = 1; distance <= circle / 2; ++distance)
      add((round + distance) % circle, (round + circle - distance) % circle, distance % 2 == 1);
  }
  return found;
}

} // namespace touchline::timetable
