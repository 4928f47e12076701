#include "league/timetable/shared_grounds.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "league/timetable/home_days.hpp"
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

wish& known_ground(season_wishes& wishes, const std::string& name) {
  if (auto* found = find_ground(wishes, name))
    return *found;
  auto& ground = wishes.wishes.emplace_back();
  ground.kind = wish_kind::ground;
  ground.ground = name;
  ground.must = false;
  ground.weight = weight_of_a_ground;
  return ground;
}

std::optional<team_number> team_called(const season_wishes& wishes, const std::string& name) {
  const auto team = std::ranges::find(wishes.teams, plain(name), plain);
  if (team == wishes.teams.end())
    return std::nullopt;
  return static_cast<team_number>(team - wishes.teams.begin());
}

std::uint32_t minutes_between(std::uint32_t a, std::uint32_t b) {
  return a < b ? b - a : a - b;
}

/// The kick-offs that the wishes have for a day, in their order.
std::vector<std::uint32_t> kick_offs_on(const season_wishes& wishes, calendar_day day) {
  std::vector<std::uint32_t> found;
  for (const auto* playing : {&wishes.days, &wishes.midweek})
    for (const auto& x : *playing)
      if (x.weekday == std::chrono::weekday{day} && std::ranges::count(found, x.kick_off) == 0)
        found.push_back(x.kick_off);
  return found;
}

/// Times that the wishes name tell how long a match takes: those of children are shorter.
std::uint32_t match_length(const season_wishes& wishes, calendar_day day) {
  auto times = kick_offs_on(wishes, day);
  std::ranges::sort(times);
  auto length = minutes_of_a_match;
  for (std::size_t at = 1; at < times.size(); ++at)
    length = std::min(length, times[at] - times[at - 1]);
  return length;
}

/// The latest home match that one of these teams would have on a day. It takes the whole day if the
/// wishes have no time for it.
scheduling::booking latest_home_match(const season_wishes& wishes,
                                      const std::vector<team_number>& hosts, calendar_day day) {
  const auto usual = kick_offs_on(wishes, day);
  scheduling::kick_off latest;
  for (const auto host : hosts) {
    const auto own = kick_off_of_club(wishes, host, day).or_else([&] {
      return kick_off_of_league(wishes, host, day);
    });
    latest = std::max(latest, own || usual.empty() ? own : usual.front());
  }
  const auto has_day = [day](const day_range& x) { return x.contains(day); };
  for (const auto& one : wishes.wishes)
    if (one.kick_off && contains(hosts, one.match.home) && std::ranges::any_of(one.days, has_day))
      latest = std::max(latest, one.kick_off);
  return {day, latest, wishes.match_minutes};
}

std::vector<day_range> closed_home_days(const season_wishes& wishes, team_number host,
                                        const scheduling::ground& site, calendar_day first) {
  constexpr std::chrono::days one_day{1};
  std::vector<day_range> found;
  for (auto day = first; day <= wishes.first + longest_season; day += one_day) {
    if (!site.closing(day) || !site.is_closed(latest_home_match(wishes, {host}, day)))
      continue;
    if (!found.empty() && found.back().last + one_day == day)
      found.back().last = day;
    else
      found.push_back({day, day});
  }
  return found;
}

std::ptrdiff_t closed_pitches_on(const season_wishes& wishes, const wish& ground,
                                 calendar_day day) {
  return std::ranges::count_if(ground.site.closed_pitches, [&](const auto& pitch) {
    const auto closing = ground.site.pitch_closing(pitch.first, day);
    return closing && latest_home_match(wishes, ground.teams, day).runs_past(closing);
  });
}

/// Its text is the line that a secretary would write to change it.
void size_unnamed_ground(const known_grounds& known, wish& ground) {
  if (const auto pitches = known.pitches.find(ground.ground); pitches != known.pitches.end()) {
    ground.number = pitches->second;
    ground.has_pitches = true;
    ground.text = "ground: " + ground.ground + " (" + std::to_string(ground.number) + " pitches)";
    return;
  }
  std::set<std::pair<std::string, std::string>> guests;
  for (const auto& x : ground.bookings)
    guests.emplace(x.division, x.host);
  ground.number
    = std::max(1U, static_cast<std::uint32_t>(ground.teams.size() + guests.size() + 1) / 2);
  ground.text = "ground: " + ground.ground + " (" + std::to_string(ground.number) + " a day)";
}

} // namespace

const wish* ground_of(const season_wishes& wishes, team_number team) {
  for (const auto& one : wishes.wishes)
    if (one.kind == wish_kind::ground && contains(one.teams, team))
      return &one;
  return nullptr;
}

const wish* ground_of(const season_wishes& wishes, pairing match, calendar_day day) {
  for (const auto& x : wishes.venues)
    if (x.match == match && (x.day == day || wishes.meetings <= 2))
      return &*std::ranges::find(wishes.wishes, x.ground, &wish::ground);
  return ground_of(wishes, match.home);
}

bool overlap(const season_wishes& wishes, calendar_day day, std::uint32_t one,
             std::uint32_t other) {
  return minutes_between(one, other) < match_length(wishes, day);
}

void add_known_grounds(const known_grounds& known, season_wishes& wishes) {
  for (const auto& [name, ground] : known.of_team)
    if (const auto team = team_called(wishes, name);
        team && !ground.empty() && ground_of(wishes, *team) == nullptr)
      known_ground(wishes, ground).teams.push_back(*team);
  for (const auto& x : known.venues) {
    const auto home = team_called(wishes, x.home);
    const auto away = team_called(wishes, x.away);
    const auto usual = known.of_team.find(x.home);
    if (home && away && (usual == known.of_team.end() || plain(usual->second) != plain(x.ground)))
      wishes.venues.push_back({{*home, *away}, x.day, known_ground(wishes, x.ground).ground});
  }
  for (const auto& booking : known.bookings)
    if (auto* ground = find_ground(wishes, booking.ground))
      ground->bookings.push_back(booking);
  for (const auto& [name, site] : known.sites)
    if (auto* ground = find_ground(wishes, name))
      ground->site = site;
  wishes.match_minutes = known.match_minutes;
  for (auto& one : wishes.wishes)
    if (one.kind == wish_kind::ground && one.line == 0)
      size_unnamed_ground(known, one);
}

void keep_from_closed_grounds(const known_grounds& known, season_wishes& wishes) {
  const auto earliest = wishes.first - earliest_opening;
  const auto first = std::max(earliest, known.closed_since.value_or(earliest));
  for (const auto& [name, site] : known.home_sites) {
    const auto team = team_called(wishes, name);
    if (!team)
      continue;
    auto days = closed_home_days(wishes, *team, site, first);
    if (days.empty())
      continue;
    auto& closing = wishes.wishes.emplace_back();
    closing.kind = wish_kind::not_at_home;
    closing.teams = {*team};
    closing.days = std::move(days);
    closing.text.append("closure dates for the ground of ").append(name);
  }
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
  const auto closed = closed_pitches_on(wishes, ground, day);
  const auto played = std::ranges::count_if(wishes.wishes, [&](const wish& one) {
    return one.kind == wish_kind::played && one.days.front().contains(day)
           && ground_of(wishes, one.match, day) == &ground;
  });
  return static_cast<std::uint32_t>(
    std::max(std::ptrdiff_t{ground.number} - booked - closed, played));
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
  auto times = kick_offs_on(wishes, day);
  times.insert(times.begin(), usual);
  const auto length = match_length(wishes, day);
  for (auto time = usual; time >= earliest + length; time -= length)
    times.push_back(time - length);
  for (auto time = usual + length; time <= latest; time += length)
    times.push_back(time);
  const auto found = std::ranges::find_if(times, [&](std::uint32_t time) {
    return !ground.site.is_closed({day, time, wishes.match_minutes})
           && std::ranges::all_of(
             taken, [&](auto other) { return minutes_between(time, other) >= length; });
  });
  return found == times.end() ? usual : *found;
}

} // namespace touchline::timetable
