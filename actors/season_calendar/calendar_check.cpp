#include "actors/season_calendar/calendar_check.hpp"

#include "actors/calendar.hpp"
#include "actors/league_values.hpp"
#include "actors/match_values.hpp"
#include "messages/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <chrono>
#include <set>

namespace touchline::actors {

namespace {

using calendar_problem = std::optional<std::string>;

calendar_problem check_match_day(const MatchDay& day) {
  constexpr uint32_t sunday = 7;
  if (day.weekday() < 1 || day.weekday() > sunday)
    return "A weekday is 1 for Monday to 7 for Sunday, not " + std::to_string(day.weekday()) + ".";
  if (day.kick_offs_size() > max_kick_offs)
    return "A match day has at most " + std::to_string(max_kick_offs) + " kick-off times.";
  std::set<std::string_view> seen;
  for (const auto& time : day.kick_offs()) {
    if (time.empty())
      return "A kick-off time is empty. Write it as HH:MM, or remove it.";
    if (auto wrong = check_kick_off(time))
      return wrong;
    if (!seen.insert(time).second)
      return "The kick-off time " + time + " is listed twice for one day.";
  }
  return std::nullopt;
}

calendar_problem check_match_days(const google::protobuf::RepeatedPtrField<MatchDay>& days) {
  std::set<uint32_t> seen;
  for (const auto& day : days) {
    if (auto wrong = check_match_day(day))
      return wrong;
    if (!seen.insert(day.weekday()).second)
      return "A weekday is listed twice. List it once, with all of its kick-off times.";
  }
  return std::nullopt;
}

calendar_problem check_season_dates(const Calendar& calendar) {
  for (const auto* date : {&calendar.start(), &calendar.end()})
    if (!date->empty() && !parse_date(*date))
      return "\"" + excerpt(*date) + "\" is not a valid date. Write it as YYYY-MM-DD.";
  const auto start = parse_date(calendar.start());
  const auto end = parse_date(calendar.end());
  if (!start || !end)
    return std::nullopt;
  if (*end < *start)
    return "The season ends on " + calendar.end() + ", before it starts on " + calendar.start()
           + ".";
  if ((std::chrono::sys_days{*end} - std::chrono::sys_days{*start}).count() > max_season_days)
    return "A season lasts at most " + std::to_string(max_season_days)
           + " days. Check the years of its first and last date.";
  return std::nullopt;
}

calendar_problem check_division_days(const Calendar& calendar) {
  if (calendar.division_days_size() > max_calendar_divisions)
    return "At most " + std::to_string(max_calendar_divisions)
           + " divisions can have their own match days.";
  std::set<std::string_view> seen;
  for (const auto& division : calendar.division_days()) {
    if (auto wrong = check_key("A division's key", division.league()))
      return wrong;
    if (!seen.insert(division.league()).second)
      return "The match days of one division are listed twice.";
    if (auto wrong = check_match_days(division.days()))
      return wrong;
  }
  return std::nullopt;
}

calendar_problem check_scheduling_rule(const SchedulingRule& rule) {
  const auto kind = rule.kind();
  if (kind == NO_RULE || !SchedulingRuleKind_IsValid(kind))
    return "Say which kind of rule it is.";
  if (auto wrong = check_team_ids(rule.teams()))
    return wrong;
  const auto teams = std::set(rule.teams().begin(), rule.teams().end()).size();
  if (kind == MATCH_ON && (teams != 2 || rule.teams_size() != 2))
    return "Name the home team and the away team.";
  if (teams < (kind == ALTERNATE_AT_HOME ? 2U : 1U))
    return kind == ALTERNATE_AT_HOME ? "Name at least two teams." : "Name at least one team.";
  if (kind != ALTERNATE_AT_HOME && kind != HOME_DAY && rule.dates().empty())
    return "Give at least one date.";
  if (auto wrong = check_periods(rule.dates()))
    return wrong;
  return kind == HOME_DAY || rule.home_day().ByteSizeLong() > 0 ? check_match_day(rule.home_day())
                                                                : std::nullopt;
}

} // namespace

calendar_problem check_calendar_keys(const std::string& pyramid, const std::string& season) {
  if (auto wrong = check_key("The league's key", pyramid))
    return wrong;
  if (pyramid_of(pyramid) != pyramid)
    return "A calendar belongs to a whole league, not to one division. Use the key "
           + std::string{pyramid_of(pyramid)} + ".";
  return check_key("The season's key", season);
}

calendar_problem check_periods(const google::protobuf::RepeatedPtrField<DateRange>& all) {
  if (all.size() > max_date_ranges)
    return "A list has at most " + std::to_string(max_date_ranges)
           + " dates or periods. Combine or remove some.";
  for (const auto& range : all)
    if (auto wrong = check_date_range(range))
      return wrong;
  return std::nullopt;
}

calendar_problem check_calendar(const Calendar& calendar) {
  for (auto wrong : {check_season_dates(calendar), check_match_days(calendar.days()),
                     check_match_days(calendar.midweek()), check_division_days(calendar),
                     check_periods(calendar.closed())})
    if (wrong)
      return wrong;
  if (const auto minutes = calendar.match_minutes();
      minutes != 0 && (minutes < min_match_minutes || minutes > max_match_minutes))
    return "A match occupies its pitch for " + std::to_string(min_match_minutes) + " to "
           + std::to_string(max_match_minutes) + " minutes.";
  if (calendar.rules_size() > max_scheduling_rules)
    return "A season has at most " + std::to_string(max_scheduling_rules) + " scheduling rules.";
  for (int i = 0; i < calendar.rules_size(); ++i)
    if (auto wrong = check_scheduling_rule(calendar.rules(i)))
      return "Scheduling rule " + std::to_string(i + 1) + ": " + *wrong;
  return std::nullopt;
}

} // namespace touchline::actors
