#include "actors/league/closure_times.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/match_values.hpp"

#include <algorithm>
#include <chrono>
#include <set>

namespace touchline::actors {

std::optional<phrase> check_closure_times(const ClosureTimes& times, const std::string& first,
                                          const std::string& last) {
  std::set<uint32_t> seen;
  for (const auto weekday : times.weekdays())
    if (weekday < 1 || weekday > std::chrono::Sunday.iso_encoding() || !seen.insert(weekday).second)
      return phrase("ground.closed-weekdays",
                    "List each closed weekday once, as a number from 1 (Monday) to 7 (Sunday).");
  const auto start = parse_date(first);
  if (start && !seen.empty()) {
    const std::chrono::sys_days from{*start};
    const auto length = std::chrono::sys_days{parse_date(last).value_or(*start)} - from;
    const auto occurs = [&](uint32_t weekday) {
      return std::chrono::weekday{weekday} - std::chrono::weekday{from} <= length;
    };
    if (std::ranges::none_of(seen, occurs))
      return phrase("ground.closed-weekdays-outside-dates",
                    "The closure from {date, date} includes none of the chosen weekdays. Enter a "
                    "later end date, or choose other weekdays.",
                    {{"date", first}});
  }
  return check_kick_off(times.from_time());
}

std::optional<phrase> check_closure(DateRange closure) {
  const auto times = closure.times();
  closure.clear_times();
  if (auto wrong = check_date_range(closure))
    return wrong;
  return check_closure_times(times, closure.start(), closure.end());
}

} // namespace touchline::actors
