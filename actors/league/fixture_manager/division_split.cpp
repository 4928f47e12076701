#include "actors/league/fixture_manager/division_split.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/season_rules.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

namespace {

using event = FixtureManagerEvent;
using state = FixtureManagerState;
using standings = google::protobuf::RepeatedPtrField<Standing>;

std::string section_name(int section, int sections) {
  if (sections == 2)
    return section == 0 ? "Top half" : "Bottom half";
  return "Part " + std::to_string(section + 1);
}

/// The last section is smaller when a team has withdrawn.
void add_sections(const standings& table, SeasonRules& rules) {
  int next = 0;
  const auto sections = rules.split().sizes_size();
  for (int section = 0; section < sections; ++section) {
    auto& group = *rules.add_groups();
    group.set_name(section_name(section, sections));
    for (uint32_t i = 0; i < rules.split().sizes(section) && next < table.size(); ++i)
      group.add_teams(table[next++].team());
  }
}

void halve_points(const standings& table, const std::string& date, SeasonRules& rules) {
  for (auto& x : table) {
    const auto kept = (x.points() + (rules.split().rounded_up() ? 1 : 0)) / 2;
    if (kept >= x.points())
      continue;
    auto& entry = *rules.add_adjustments();
    entry.set_team(x.team());
    entry.set_points(kept - x.points());
    entry.set_date(date);
    entry.set_cause(SPLIT_HALVING);
    // Exported files and older releases have only the reason.
    entry.set_reason(std::string{old_halving_reason});
  }
}

/// The value that was counted most often; the smallest of several.
template <class Value>
Value most_frequent(const std::map<Value, int>& counts) {
  const auto at = std::ranges::max_element(counts, {}, [](auto& x) { return x.second; });
  return at == counts.end() ? Value{} : at->first;
}

/// When the division's regular matches were played.
struct playing_habits {
  std::string last_date;
  unsigned weekday = 0; ///< 0 for Sunday
  std::string time;     ///< on that weekday
};

playing_habits playing_habits_of(const state& now) {
  playing_habits result;
  std::map<unsigned, int> weekdays;
  std::map<unsigned, std::map<std::string, int>> times;
  for (auto& x : now.fixtures()) {
    const auto date = parse_date(x.date());
    if (!date || !x.has_score() || !is_league_match(x))
      continue;
    const auto weekday = std::chrono::weekday{std::chrono::sys_days{*date}}.c_encoding();
    ++weekdays[weekday];
    if (!x.time().empty())
      ++times[weekday][x.time()];
    result.last_date = std::max(result.last_date, x.date());
  }
  result.weekday = most_frequent(weekdays);
  result.time = most_frequent(times[result.weekday]);
  return result;
}

bool is_closed_after_split(const state& now, const std::string& date) {
  const auto contains = [&date](const DateRange& x) {
    return x.start() <= date && date <= std::max(x.start(), x.end());
  };
  const auto is_taken = [&date](const Fixture& x) {
    return x.postponed_from() == date || (x.date() == date && !is_void(x));
  };
  return std::ranges::any_of(now.rules().split().closed(), contains)
         || std::ranges::any_of(now.fixtures(), is_taken);
}

/// The dates of the rounds after the split; empty texts if the calendar runs out.
std::vector<std::string> dates_after_split(const state& now, const playing_habits& habits,
                                           size_t rounds) {
  using std::chrono::days, std::chrono::sys_days;
  constexpr days rest{3};
  constexpr int most_weeks = 520;
  std::vector<std::string> result;
  if (const auto last = parse_date(habits.last_date)) {
    auto day = sys_days{*last} + rest;
    if (const auto start = parse_date(now.rules().split().start()))
      day = std::max(day, sys_days{*start});
    day += std::chrono::weekday{habits.weekday} - std::chrono::weekday{day};
    for (int week = 0; week < most_weeks && result.size() < rounds; ++week) {
      const std::chrono::year_month_day date{day + std::chrono::weeks{week}};
      if (static_cast<int>(date.year()) <= max_year && !is_closed_after_split(now, to_text(date)))
        result.push_back(to_text(date));
    }
  }
  result.resize(rounds);
  return result;
}

void add_section_matches(const state& now, const Group& section, const playing_habits& habits,
                         event::Changed& to) {
  if (section.teams_size() < static_cast<int>(league::min_league_teams))
    return;
  const auto teams = static_cast<uint32_t>(section.teams_size());
  const auto meetings = std::max(now.rules().split().meetings(), 1U);
  const auto rounds = league::round_count(teams, meetings);
  const auto dates = dates_after_split(now, habits, rounds);
  // Only the pairings are used, so any period that is long enough will do.
  const std::chrono::sys_days any_day{};
  const auto list = league::generate_fixture_list(
    {teams, now.rules().seed(), any_day, any_day + std::chrono::weeks{rounds}, meetings});
  if (!list)
    return;
  for (auto& x : *list) {
    auto& fixture = *to.add_fixtures();
    fixture.set_number(static_cast<uint32_t>(now.fixtures_size() + to.fixtures_size()));
    fixture.set_round(section.name() + ", round " + std::to_string(x.round));
    fixture.set_home(section.teams(x.home));
    fixture.set_away(section.teams(x.away));
    fixture.set_date(dates[x.round - 1U]);
    if (fixture.date().empty())
      fixture.set_state(POSTPONED);
    else
      fixture.set_time(habits.time);
  }
}

} // namespace

decided<event> split_division(const state& now, const standings& table, decision<event> result) {
  const auto habits = playing_habits_of(now);
  event fact;
  auto& rules = *fact.mutable_ruled() = now.rules();
  add_sections(table, rules);
  if (rules.split().points_halved())
    halve_points(table, habits.last_date, rules);
  event::Changed matches;
  for (auto& section : rules.groups())
    add_section_matches(now, section, habits, matches);
  const departure_rule rule{now};
  for (auto& match : *matches.mutable_fixtures())
    match = rule.required(std::move(match));
  auto next = now;
  apply_fact(next, fact);
  result.record(std::move(fact));
  record_meetings(now, matches, result);
  if (result.events.back().has_changed())
    apply_fact(next, result.events.back());
  tell_season(now, next, result);
  return result;
}

std::optional<refusal> check_returning_teams(const state& now, const SeasonRules& rules) {
  if (rules.groups().empty())
    return std::nullopt;
  for (const auto& x : now.teams()) {
    const auto has_team
      = [&x](const auto& group) { return std::ranges::count(group.teams(), x.team()) > 0; };
    if (is_expelled(now.rules(), x.team()) && !is_expelled(rules, x.team())
        && std::ranges::none_of(rules.groups(), has_team))
      return refusal{CONFLICT, phrase("season.team-left-out-of-groups",
                                      "{team} cannot return, because {division} was divided into "
                                      "sections or groups without them.",
                                      {{"team", x.name()}, {"division", now.league_name()}})};
  }
  return std::nullopt;
}

bool copies_sections(const state& now, const SeasonUpdate& message) {
  const auto is_creating
    = [](const SeasonImport& x) { return !x.has_rules_before() && !x.has_rules_after(); };
  return message.rules().has_split() && !message.rules().groups().empty() && !message.preview()
         && awaits_split(now.rules()) && std::ranges::any_of(now.imports(), is_creating);
}

} // namespace touchline::actors
