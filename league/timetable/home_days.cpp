#include "league/timetable/home_days.hpp"

#include <algorithm>
#include <set>

namespace touchline::timetable {

namespace {

// A time for some months does not move the evening matches in them.
bool holds_on(const kick_off_rule& rule, const season_wishes& wishes, team_number host,
              calendar_day on) {
  const auto is_own_day = [&](const home_day& x) {
    return x.team == host && x.weekday == std::chrono::weekday{on} && is_at_weekend(x.weekday);
  };
  const auto is_usual_day
    = std::ranges::count(wishes.days, std::chrono::weekday{on}, &playing_day::weekday) > 0
      || std::ranges::any_of(wishes.home_days, is_own_day);
  return (rule.days.empty() && is_usual_day) || std::ranges::any_of(rule.days, [&](auto& x) {
           return x.contains(on) && (is_usual_day || x.first == x.last);
         });
}

} // namespace

bool is_at_weekend(std::chrono::weekday day) noexcept {
  return day - std::chrono::Friday <= std::chrono::days{3};
}

void keep_to_home_days(season_wishes& wishes) {
  for (const auto& own : wishes.home_days) {
    std::set<calendar_day> fixed;
    for (const auto& one : wishes.wishes)
      if ((one.kind == wish_kind::match_on || one.kind == wish_kind::played)
          && one.match.home == own.team && one.days.size() == 1
          && one.days.front().first == one.days.front().last)
        fixed.insert(one.days.front().first);
    auto& others = wishes.wishes[own.wish].days;
    const auto last = wishes.last.value_or(wishes.first + longest_season);
    for (auto on = wishes.first; on <= last; on += std::chrono::days{1}) {
      const std::chrono::weekday of_week{on};
      if (of_week == own.weekday || is_at_weekend(of_week) != is_at_weekend(own.weekday)
          || fixed.contains(on))
        continue;
      if (!others.empty() && others.back().last + std::chrono::days{1} == on)
        others.back().last = on;
      else
        others.push_back({on, on});
    }
  }
}

std::optional<std::uint32_t> kick_off_of_league(const season_wishes& wishes, team_number host,
                                                calendar_day day) {
  std::optional<std::uint32_t> found;
  for (const auto& rule : wishes.kick_offs)
    if (rule.hosts.empty() && holds_on(rule, wishes, host, day))
      found = rule.kick_off;
  return found;
}

std::optional<std::uint32_t> kick_off_of_club(const season_wishes& wishes, team_number host,
                                              calendar_day day) {
  std::optional<std::uint32_t> found;
  for (const auto& own : wishes.home_days)
    if (own.team == host && own.weekday == std::chrono::weekday{day} && own.kick_off)
      found = own.kick_off;
  for (const auto& rule : wishes.kick_offs)
    if (contains(rule.hosts, host) && holds_on(rule, wishes, host, day))
      found = rule.kick_off;
  return found;
}

} // namespace touchline::timetable
