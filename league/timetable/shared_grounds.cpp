#include "league/timetable/shared_grounds.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "league/timetable/spoken_dates.hpp"

namespace touchline::timetable {

namespace {

/// More than any other wish that is there from the start.
constexpr std::uint32_t weight_of_a_ground = 100;

wish* find_ground(season_wishes& wishes, const std::string& name) {
  const auto found = std::ranges::find_if(wishes.wishes, [key = plain(name)](const wish& one) {
    return one.kind == wish_kind::ground && plain(one.ground) == key;
  });
  return found == wishes.wishes.end() ? nullptr : &*found;
}

void house_team(team_number team, const std::string& name, season_wishes& wishes) {
  if (ground_of(wishes, team) != nullptr)
    return;
  auto* ground = find_ground(wishes, name);
  if (ground == nullptr) {
    ground = &wishes.wishes.emplace_back();
    ground->kind = wish_kind::ground;
    ground->ground = name;
    ground->must = false;
    ground->weight = weight_of_a_ground;
  }
  ground->teams.push_back(team);
}

/// Its text is the line that a secretary would write to change it.
void size_unnamed_ground(wish& ground) {
  std::set<std::pair<std::string, std::string>> guests;
  for (const auto& x : ground.bookings)
    guests.emplace(x.division, x.host);
  ground.number = static_cast<std::uint32_t>(ground.teams.size() + guests.size() + 1) / 2;
  ground.text = "ground: " + ground.ground + " (" + std::to_string(ground.number) + " a day)";
}

} // namespace

const wish* ground_of(const season_wishes& wishes, team_number team) {
  for (const auto& one : wishes.wishes)
    if (one.kind == wish_kind::ground && contains(one.teams, team))
      return &one;
  return nullptr;
}

void add_known_grounds(const known_grounds& known, season_wishes& wishes) {
  for (const auto& [name, ground] : known.of_team)
    if (const auto team = std::ranges::find(wishes.teams, plain(name), plain);
        team != wishes.teams.end() && !ground.empty())
      house_team(static_cast<team_number>(team - wishes.teams.begin()), ground, wishes);
  for (const auto& booking : known.bookings)
    if (auto* ground = find_ground(wishes, booking.ground))
      ground->bookings.push_back(booking);
  for (auto& one : wishes.wishes)
    if (one.kind == wish_kind::ground && one.line == 0)
      size_unnamed_ground(one);
}

void close_full_grounds(season_wishes& wishes) {
  std::vector<wish> closings;
  for (const auto& ground : wishes.wishes) {
    std::map<calendar_day, std::string> full;
    for (const auto& x : ground.bookings)
      if (room_on(wishes, ground, x.day) == 0)
        full.emplace(x.day, x.division);
    for (const auto& [day, division] : full) {
      auto& closing = closings.emplace_back();
      closing.kind = wish_kind::not_at_home;
      closing.must = ground.must;
      closing.weight = ground.weight;
      closing.teams = ground.teams;
      closing.days = {{day, day}};
      closing.text.append(division).append(" plays at ").append(ground.ground);
      closing.text.append(" on ").append(day_text(day));
    }
  }
  wishes.wishes.insert(wishes.wishes.end(), closings.begin(), closings.end());
}

std::uint32_t room_on(const season_wishes& wishes, const wish& ground, calendar_day day) {
  const auto booked = std::ranges::count(ground.bookings, day, &ground_booking::day);
  const auto played = std::ranges::count_if(wishes.wishes, [&](const wish& one) {
    return one.kind == wish_kind::played && one.days.front().contains(day)
           && contains(ground.teams, one.match.home);
  });
  return static_cast<std::uint32_t>(std::max(std::ptrdiff_t{ground.number} - booked, played));
}

std::uint32_t free_kick_off(const season_wishes& wishes, const wish& ground, calendar_day day,
                            std::uint32_t usual, std::vector<std::uint32_t> taken) {
  constexpr std::uint32_t earliest = 9 * 60;
  constexpr std::uint32_t latest = 21 * 60;
  if (ground.has_pitches)
    return usual;
  for (const auto& x : ground.bookings)
    if (x.day == day)
      taken.push_back(x.kick_off.value_or(usual));
  std::vector<std::uint32_t> times{usual};
  // Times that the wishes name tell how long a match takes: those of children are shorter.
  auto length = minutes_of_a_match;
  const auto distance = [](std::uint32_t a, std::uint32_t b) { return a < b ? b - a : a - b; };
  for (const auto* days : {&wishes.days, &wishes.midweek})
    for (const auto& x : *days)
      if (x.weekday == std::chrono::weekday{day} && x.kick_off != times.back()) {
        length = std::min(length, distance(x.kick_off, times.back()));
        times.push_back(x.kick_off);
      }
  for (auto time = usual; time >= earliest + length; time -= length)
    times.push_back(time - length);
  for (auto time = usual + length; time <= latest; time += length)
    times.push_back(time);
  const auto found = std::ranges::find_if(times, [&](std::uint32_t time) {
    return std::ranges::all_of(taken, [&](auto other) { return distance(time, other) >= length; });
  });
  return found == times.end() ? usual : *found;
}

} // namespace touchline::timetable
