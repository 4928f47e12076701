#include "league/timetable/day_check.hpp"

#include <algorithm>
#include <map>

#include "league/timetable/shared_grounds.hpp"
#include "league/timetable/wish_rules.hpp"

namespace touchline::timetable {

namespace {

using match_list = std::vector<drafted_match>;
using match_places = std::set<std::size_t>;

bool is_named_by(wish_kind kind, const season_wishes& wishes, const drafted_match& x) {
  const auto* named = wish_naming(wishes, {x.home, x.away}, x.day);
  return named != nullptr && named->kind == kind;
}

/// A match that a wish puts on a day may be played while the league rests.
match_places on_closed_days(const season_wishes& wishes, const wish& one,
                            const match_list& matches) {
  const auto is_of_league = one.kind == wish_kind::closed && one.teams.empty();
  match_places found;
  for (std::size_t at = 0; at < matches.size(); ++at)
    if (const auto& x = matches[at];
        keeps_off(one, {x.home, x.away}, x.day) && !is_named_by(wish_kind::played, wishes, x)
        && !(is_of_league && is_named_by(wish_kind::match_on, wishes, x)))
      found.insert(at);
  return found;
}

/// Too many on a day, or two at once on one pitch.
match_places on_full_ground(const season_wishes& wishes, const wish& ground,
                            const match_list& matches) {
  std::map<calendar_day, match_places> by_day;
  for (std::size_t at = 0; at < matches.size(); ++at)
    if (matches[at].ground == ground.ground)
      by_day[matches[at].day].insert(at);
  match_places found;
  for (const auto& of_day : by_day) {
    const auto on = of_day.first;
    const auto& there = of_day.second;
    std::vector<std::uint32_t> times;
    for (const auto at : there)
      times.push_back(matches[at].kick_off);
    for (const auto& x : ground.bookings)
      if (x.day == on && x.kick_off)
        times.push_back(*x.kick_off);
    const auto collides = [&](std::size_t at) {
      const auto is_near
        = [&](auto time) { return overlap(wishes, on, matches[at].kick_off, time); };
      return !ground.has_pitches && std::ranges::count_if(times, is_near) > 1
             && !is_named_by(wish_kind::played, wishes, matches[at]);
    };
    if (there.size() > room_on(wishes, ground, on) || std::ranges::any_of(there, collides))
      found.insert(there.begin(), there.end());
  }
  return found;
}

bool has_its_match(const wish& one, const match_list& matches) {
  return std::ranges::any_of(matches, [&](auto& x) {
    return pairing{x.home, x.away} == one.match && one.kick_off.value_or(x.kick_off) == x.kick_off
           && std::ranges::any_of(one.days, [&](auto& range) { return range.contains(x.day); });
  });
}

bool has_its_venues(const wish& one, const match_list& matches) {
  const auto side = one.kind == wish_kind::at_home ? &drafted_match::home : &drafted_match::away;
  for (const auto& range : one.days)
    for (const auto team : one.teams)
      if (range.first == range.last && std::ranges::none_of(matches, [&](auto& x) {
            return x.*side == team && x.day == range.first;
          }))
        return false;
  return true;
}

} // namespace

std::optional<match_places> check_days(const season_wishes& wishes, const wish& one,
                                       const match_list& matches) {
  match_places found;
  auto is_met = true;
  if (one.kind == wish_kind::match_on || one.kind == wish_kind::listed)
    is_met = has_its_match(one, matches);
  else if (one.kind == wish_kind::at_home || one.kind == wish_kind::away)
    is_met = has_its_venues(one, matches);
  else if (one.kind == wish_kind::ground)
    found = on_full_ground(wishes, one, matches);
  else
    found = on_closed_days(wishes, one, matches);
  return is_met && found.empty() ? std::nullopt : std::optional{found};
}

} // namespace touchline::timetable
