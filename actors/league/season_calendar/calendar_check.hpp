// What a season's calendar may contain.
#pragma once

#include "messages/league/matches/calendars.hpp"
#include "touchline/phrase.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// Closed periods of a calendar, and periods of one scheduling rule.
inline constexpr int max_date_ranges = 200;
/// Scheduling rules of a calendar.
inline constexpr int max_scheduling_rules = 500;
/// Kick-off times of one match day.
inline constexpr int max_kick_offs = 16;
/// Divisions with match days of their own, and divisions of one schedule.change.
inline constexpr int max_calendar_divisions = 1'200;
/// How long a match may occupy its pitch, in minutes.
inline constexpr uint32_t min_match_minutes = 10;
inline constexpr uint32_t max_match_minutes = 720;
/// Days from the start of a season to its end.
inline constexpr int max_season_days = 731;

/// What is wrong with the keys of a calendar's league and season, if anything.
std::optional<phrase> check_calendar_keys(const std::string& pyramid, const std::string& season);

/// What is wrong with a list of periods, if anything.
std::optional<phrase> check_periods(const google::protobuf::RepeatedPtrField<DateRange>& all);

/// What is wrong with a calendar, if anything. Every part of it is optional.
std::optional<phrase> check_calendar(const Calendar& calendar);

} // namespace touchline::actors
