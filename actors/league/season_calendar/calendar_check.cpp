#include "actors/league/season_calendar/calendar_check.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/league_values.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/season_phrases.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/text.hpp"

#include <chrono>
#include <set>

namespace touchline::actors {

namespace {

using calendar_problem = std::optional<phrase>;

calendar_problem check_match_day(const MatchDay& day) {
  constexpr uint32_t sunday = 7;
  if (day.weekday() < 1 || day.weekday() > sunday)
    return phrase("calendar.invalid-weekday",
                  "The weekday must be from 1 (Monday) to 7 (Sunday), not {weekday}.",
                  {{"weekday", day.weekday()}});
  if (day.kick_offs_size() > max_kick_offs)
    return phrase("calendar.too-many-kick-offs",
                  "A match day can have at most {most} kick-off times.", {{"most", max_kick_offs}});
  std::set<std::string_view> seen;
  for (const auto& time : day.kick_offs()) {
    if (time.empty())
      return phrase("calendar.empty-kick-off",
                    "A kick-off time is empty. Write it as HH:MM, or remove it.");
    if (auto wrong = check_kick_off(time))
      return wrong;
    if (!seen.insert(time).second)
      return phrase("calendar.kick-off-twice",
                    "The kick-off time {time} is listed twice for the same day.", {{"time", time}});
  }
  return std::nullopt;
}

calendar_problem check_match_days(const google::protobuf::RepeatedPtrField<MatchDay>& days) {
  std::set<uint32_t> seen;
  for (const auto& day : days) {
    if (auto wrong = check_match_day(day))
      return wrong;
    if (!seen.insert(day.weekday()).second)
      return phrase("calendar.weekday-twice",
                    "A weekday is listed twice. List it once, with all of its kick-off times.");
  }
  return std::nullopt;
}

calendar_problem check_season_dates(const Calendar& calendar) {
  for (const auto* date : {&calendar.start(), &calendar.end()})
    if (!date->empty() && !parse_date(*date))
      return not_a_date(*date);
  const auto start = parse_date(calendar.start());
  const auto end = parse_date(calendar.end());
  if (!start || !end)
    return std::nullopt;
  if (*end < *start)
    return phrase("calendar.season-dates-reversed",
                  "The season ends on {end, date}, before it starts on {start, date}.",
                  {{"end", calendar.end()}, {"start", calendar.start()}});
  if ((std::chrono::sys_days{*end} - std::chrono::sys_days{*start}).count() > max_season_days)
    return phrase(
      "calendar.season-too-long",
      "A season can last at most {most} days. Check the years of its start and end dates.",
      {{"most", max_season_days}});
  return std::nullopt;
}

calendar_problem check_division_days(const Calendar& calendar) {
  if (calendar.division_days_size() > max_calendar_divisions)
    return phrase("calendar.too-many-divisions",
                  "At most {most} divisions can have their own match days.",
                  {{"most", max_calendar_divisions}});
  std::set<std::string_view> seen;
  for (const auto& division : calendar.division_days()) {
    if (auto wrong = check_key(field_names::division_key, division.league()))
      return wrong;
    if (!seen.insert(division.league()).second)
      return phrase("calendar.division-days-twice",
                    "The match days of {division, division} are listed twice.",
                    {{"division", division.league()}});
    if (auto wrong = check_match_days(division.days()))
      return wrong;
  }
  return std::nullopt;
}

calendar_problem check_scheduling_rule(const SchedulingRule& rule) {
  const auto kind = rule.kind();
  if (kind == NO_RULE || !SchedulingRuleKind_IsValid(kind))
    return phrase("calendar.rule-kind-missing", "Choose the type of rule.");
  if (auto wrong = check_team_ids(rule.teams()))
    return wrong;
  const auto teams = std::set(rule.teams().begin(), rule.teams().end()).size();
  if (kind == MATCH_ON && (teams != 2 || rule.teams_size() != 2))
    return phrase("calendar.rule-needs-match", "Choose the home team and the away team.");
  if (teams < (kind == ALTERNATE_AT_HOME ? 2U : 1U))
    return kind == ALTERNATE_AT_HOME
             ? phrase("calendar.rule-needs-two-teams", "Choose at least two teams.")
             : phrase("calendar.rule-needs-team", "Choose at least one team.");
  if (kind != ALTERNATE_AT_HOME && kind != HOME_DAY && rule.dates().empty())
    return phrase("calendar.rule-needs-date", "Enter at least one date.");
  if (auto wrong = check_periods(rule.dates()))
    return wrong;
  return kind == HOME_DAY || rule.home_day().ByteSizeLong() > 0 ? check_match_day(rule.home_day())
                                                                : std::nullopt;
}

} // namespace

calendar_problem check_calendar_keys(const std::string& pyramid, const std::string& season) {
  if (auto wrong = check_key(field_names::league_key, pyramid))
    return wrong;
  if (pyramid_of(pyramid) != pyramid)
    return "A calendar belongs to a whole league, not to one division. Use the key "
           + std::string{pyramid_of(pyramid)} + ".";
  return check_key(field_names::season_key, season);
}

calendar_problem check_periods(const google::protobuf::RepeatedPtrField<DateRange>& all) {
  if (all.size() > max_date_ranges)
    return phrase("calendar.too-many-periods",
                  "A list can have at most {most} dates or periods. Combine or remove some.",
                  {{"most", max_date_ranges}});
  for (const auto& range : all)
    if (auto wrong = check_date_range(range))
      return wrong;
  return std::nullopt;
}

calendar_problem check_calendar(const Calendar& calendar) {
  for (auto wrong : {check_season_dates(calendar), check_match_days(calendar.days()),
                     check_match_days(calendar.midweek()), check_division_days(calendar),
                     check_periods(calendar.closed()), check_periods(calendar.cup_dates())})
    if (wrong)
      return wrong;
  if (const auto minutes = calendar.match_minutes();
      minutes != 0 && (minutes < min_match_minutes || minutes > max_match_minutes))
    return phrase("calendar.match-length",
                  "The pitch time for a match must be {least} to {most} minutes.",
                  {{"least", min_match_minutes}, {"most", max_match_minutes}});
  if (calendar.rules_size() > max_scheduling_rules)
    return phrase("calendar.too-many-rules", "A season can have at most {most} scheduling rules.",
                  {{"most", max_scheduling_rules}});
  for (int i = 0; i < calendar.rules_size(); ++i)
    if (auto wrong = check_scheduling_rule(calendar.rules(i)))
      return phrase("calendar.rule-problem", "Scheduling rule {number}: {problem}",
                    {{"number", i + 1}, {"problem", *wrong}});
  return std::nullopt;
}

} // namespace touchline::actors
