#include "league/scheduling/league_plan.hpp"

#include <algorithm>

namespace touchline::scheduling {

bool includes(const date_ranges& ranges, date day) {
  return std::ranges::any_of(ranges, [day](auto& x) { return x.first <= day && day <= x.last; });
}

bool booking::runs_past(closing_time closing) const {
  return closing && (!time || *time >= *closing || *time + minutes > *closing);
}

closing_time closing_on(const closures& all, date day) {
  closing_time earliest;
  for (const auto& x : all)
    if (x.dates.first <= day && day <= x.dates.last
        && x.weekdays[std::chrono::weekday{day}.c_encoding()])
      earliest = std::min(earliest.value_or(x.from), x.from);
  return earliest;
}

closing_time ground::pitch_closing(index pitch, date day) const {
  const auto found = closed_pitches.find(pitch);
  return found == closed_pitches.end() ? std::nullopt : closing_on(found->second, day);
}

closing_time ground::closing(date day) const {
  const auto whole = closing_on(closed, day);
  std::uint32_t last_pitch = 0;
  for (index pitch = 0; pitch < pitches; ++pitch) {
    const auto own = pitch_closing(pitch, day);
    if (!own)
      return whole;
    last_pitch = std::max(last_pitch, *own);
  }
  return std::min(whole.value_or(last_pitch), last_pitch);
}

bool ground::offers(index pitch, const booking& wanted) const {
  return pitch != missing_pitch && !is_pitch_closed(pitch, wanted);
}

std::uint32_t ground::open_pitches(const booking& wanted) const {
  if (wanted.runs_past(closing_on(closed, wanted.day)))
    return 0;
  const auto is_out = [&](const auto& x) { return is_pitch_closed(x.first, wanted); };
  return pitches - static_cast<std::uint32_t>(std::ranges::count_if(closed_pitches, is_out));
}

bool league_plan::is_open(date day) const {
  return start <= day && day <= end && !includes(closed, day);
}

bool league_plan::overlap(kick_off one, kick_off other) const {
  return !one || !other || (*one < *other + match_minutes && *other < *one + match_minutes);
}

std::vector<std::vector<index>> league_plan::constraints_by_team() const {
  std::vector<std::vector<index>> found(teams.size());
  for (index rule = 0; rule < constraints.size(); ++rule)
    for (const auto member : constraints[rule].teams)
      if (found[member].empty() || found[member].back() != rule)
        found[member].push_back(rule);
  return found;
}

const match_day* find_match_day(const std::vector<match_day>& days, date day) {
  const auto found = std::ranges::find(days, std::chrono::weekday{day}, &match_day::weekday);
  return found == days.end() ? nullptr : &*found;
}

bool forbids(const constraint& rule, bool at_home, date day) {
  switch (rule.kind) {
    case constraint_kind::team_unavailable:
      return includes(rule.dates, day);
    case constraint_kind::not_at_home:
      return at_home && includes(rule.dates, day);
    case constraint_kind::at_home:
      return !at_home && includes(rule.dates, day);
    case constraint_kind::home_day:
      return at_home && rule.home_day.weekday != std::chrono::weekday{day};
    case constraint_kind::alternate_at_home:
    case constraint_kind::match_on:
      break;
  }
  return false;
}

bool is_usual_day(const league_plan& plan, index home, const std::vector<index>& rules, date day) {
  const auto is_home_day = [&](index rule) {
    const auto& x = plan.constraints[rule];
    return x.kind == constraint_kind::home_day && !forbids(x, true, day);
  };
  return std::ranges::any_of(rules, is_home_day)
         || find_match_day(plan.divisions[plan.teams[home].division].days, day) != nullptr;
}

std::vector<kick_off> kick_offs_for(const league_plan& plan, index home,
                                    const std::vector<index>& rules, date day) {
  const auto& usual = plan.divisions[plan.teams[home].division].days;
  const auto* chosen = find_match_day(usual, day);
  if (chosen == nullptr)
    chosen = find_match_day(plan.midweek, day);
  for (const auto rule : rules)
    if (const auto& x = plan.constraints[rule]; x.kind == constraint_kind::home_day
                                                && !forbids(x, true, day)
                                                && !x.home_day.kick_offs.empty())
      chosen = &x.home_day;
  if (chosen == nullptr && !usual.empty())
    chosen = &usual.front();
  if (chosen == nullptr || chosen->kick_offs.empty())
    return {kick_off{}};
  return {chosen->kick_offs.begin(), chosen->kick_offs.end()};
}

} // namespace touchline::scheduling
