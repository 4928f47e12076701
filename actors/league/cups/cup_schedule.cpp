#include "actors/league/cups/cup_schedule.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/season_phrases.hpp"
#include "league/cups/places.hpp"
#include "league/rules/fixture_list.hpp"

#include <algorithm>
#include <chrono>
#include <vector>

namespace touchline::actors {

namespace {

constexpr int minutes_per_hour = 60;
constexpr int minutes_per_day = 24 * minutes_per_hour;

/// `time` is a valid "HH:MM".
int minute_of_day(const std::string& time) {
  return std::stoi(time.substr(0, 2)) * minutes_per_hour + std::stoi(time.substr(3));
}

std::string clock_text(int minute) {
  const auto two_digits = [](int x) {
    const auto text = std::to_string(x);
    return text.size() < 2 ? '0' + text : text;
  };
  return two_digits(minute / minutes_per_hour) + ':' + two_digits(minute % minutes_per_hour);
}

std::string leg_suffix(const cups::tie_rules& rules, size_t leg) {
  if (rules.format == cups::tie_format::two_legs)
    return leg == 0 ? ", first leg" : ", second leg";
  if (leg == 0)
    return {};
  return leg == 1 ? ", replay" : ", replay " + std::to_string(leg);
}

/// Replays are arranged when they are needed, so they take no matchday.
size_t matchdays_of(const cups::round_plan& round) {
  if (!round.has_groups())
    return round.rules.format == cups::tie_format::two_legs ? 2 : 1;
  return league::round_count(static_cast<uint32_t>(round.largest_group()),
                             static_cast<uint32_t>(round.groups.meetings));
}

} // namespace

cup_schedule::cup_schedule(const cup_parts& cup, const cup_model& model)
  : cup_{cup},
    model_{model} {
  if (!cup.setup.format().has_tournament() || model.bracket.rounds.empty())
    return;
  const auto& x = cup.setup.format().tournament();
  timetable_ = cups::plan_tournament(
    model.state.format, model.bracket,
    {static_cast<int>(x.match_minutes()), static_cast<int>(x.changeover_minutes()),
     static_cast<int>(x.rest_minutes()), static_cast<size_t>(std::max(x.pitches_size(), 1))});
}

Fixture cup_schedule::planned(const cups::needed_match& needed) const {
  const auto& match = needed.match;
  const auto& plan = model_.state.format.rounds[match.round];
  const auto& round = cup_.setup.format().rounds(static_cast<int>(match.round));
  Fixture x;
  x.set_stage(static_cast<uint32_t>(match.round + 1));
  x.set_leg(static_cast<uint32_t>(match.leg + 1));
  if (plan.has_groups()) {
    x.set_group(static_cast<uint32_t>(match.tie + 1));
    x.set_round(name_of_group(cup_.setup, match.round, match.tie));
  } else {
    x.set_tie(static_cast<uint32_t>(match.tie + 1));
    const auto* band = round.name().empty() ? cups::band_of_tie(plan, match.tie) : nullptr;
    const auto name = band ? cups::band_name(*band) : name_of_round(cup_, model_, match.round);
    x.set_round(name + leg_suffix(plan.rules, match.leg));
  }
  x.set_home(model_.key_of(match.home));
  x.set_away(model_.key_of(match.away));
  if (const auto slot = timetable_.find({match.round, match.tie, match.leg});
      slot != timetable_.end()) {
    const auto& day = cup_.setup.format().tournament();
    x.set_date(day.date());
    x.set_time(clock_text(minute_of_day(day.time()) + slot->second.minute));
    x.set_ground(day.ground());
    x.set_ground_id(day.ground_id());
    if (!day.pitches().empty())
      x.set_pitch(day.pitches(static_cast<int>(slot->second.pitch)));
    return x;
  }
  if (std::cmp_less(needed.day, round.dates_size()))
    x.set_date(round.dates(static_cast<int>(needed.day)));
  if (x.date().empty())
    x.set_state(POSTPONED);
  else
    x.set_time(round.time());
  x.set_ground(round.ground());
  x.set_ground_id(round.ground_id());
  return x;
}

std::vector<Fixture> cup_schedule::timetable_of(size_t round) const {
  std::vector<Fixture> matches;
  for (const auto& entry : timetable_)
    if (const auto [of_round, tie, leg] = entry.first; of_round == round)
      matches.push_back(planned({.match = {.round = round, .tie = tie, .leg = leg}}));
  return matches;
}

bool cup_schedule::ends_by_midnight() const {
  const auto& day = cup_.setup.format().tournament();
  return std::ranges::all_of(timetable_, [&day](const auto& x) {
    return minute_of_day(day.time()) + x.second.minute + static_cast<int>(day.match_minutes())
           <= minutes_per_day;
  });
}

phrase name_of_round(const cup_parts& cup, const cup_model& model, size_t round) {
  const auto& given = cup.setup.format().rounds(static_cast<int>(round)).name();
  return given.empty() ? cups::round_name(model.state.format, round) : phrase{given};
}

phrase name_of_group(const CupSetup& setup, size_t round, size_t group) {
  const auto draw = std::ranges::find(setup.draws(), round + 1, &RecordedDraw::stage);
  if (draw != setup.draws().end() && std::cmp_less(group, draw->names_size()))
    if (const auto& given = draw->names(static_cast<int>(group)); !given.empty())
      return given;
  return cups::group_name(group);
}

std::optional<phrase> spread_dates(const cups::cup_format& plan, const std::string& start,
                                   const std::string& end, CupFormat& format) {
  using std::chrono::days;
  using std::chrono::sys_days;
  if (start.empty() && end.empty())
    return std::nullopt;
  if (start.empty())
    return phrase("cup.start-missing", "Enter the date of the first round as well as the final's.");
  for (const auto* date : {&start, &end})
    if (!date->empty() && !parse_date(*date))
      return not_a_date(*date);
  // Each round starts on the matchday after the rounds that its teams come from.
  std::vector<size_t> first_day(plan.rounds.size());
  for (size_t round = 0; round < first_day.size(); ++round)
    for (const auto source : cups::source_rounds(plan, round))
      first_day[round]
        = std::max(first_day[round], first_day[source] + matchdays_of(plan.rounds[source]));
  const auto final_round = cups::main_rounds(plan) - 1;
  const auto last
    = static_cast<int>(first_day[final_round] + matchdays_of(plan.rounds[final_round])) - 1;
  constexpr int week = 7;
  const sys_days from{*parse_date(start)};
  const auto length
    = end.empty() ? week * last : static_cast<int>((sys_days{*parse_date(end)} - from).count());
  if (length < last)
    return phrase("cup.too-few-days",
                  "The cup needs {days} matchdays, which do not fit between {start, date} and "
                  "{end, date}. Choose a later date for the final.",
                  {{"days", last + 1}, {"start", start}, {"end", end}});
  const auto step = length >= week * last ? week : 1;
  const auto date_of = [&](int day) {
    const auto offset
      = day >= last ? length + (day - last) * step : length / step * day / last * step;
    return std::chrono::year_month_day{from + days{offset}};
  };
  for (size_t round = 0; round < first_day.size(); ++round) {
    auto& dates = *format.mutable_rounds(static_cast<int>(round))->mutable_dates();
    for (size_t day = 0, count = dates.empty() ? matchdays_of(plan.rounds[round]) : 0; day < count;
         ++day) {
      const auto date = date_of(static_cast<int>(first_day[round] + day));
      if (static_cast<int>(date.year()) > max_year)
        return not_a_date(start);
      *dates.Add() = to_text(date);
    }
  }
  return std::nullopt;
}

} // namespace touchline::actors
