// The calendar of a league's season: its dates and scheduling rules, and changes to matches in
// several divisions. Address: calendar/PYRAMID/SEASON.
#pragma once

#include "actors/league/season_calendar/season_calendar.pb.h"
#include "messages/league/matches/calendars.hpp"
#include "touchline/entity.hpp"

#include <cstddef>

namespace touchline::actors {

/// Matches that one schedule.change may name, in all of its divisions together.
inline constexpr int max_schedule_matches = 2'000;
/// Schedule changes of one season that may be under way at once.
inline constexpr int max_schedule_operations = 8;
/// Schedule changes that can be undone: the newest ones, up to this number and this size.
inline constexpr int max_kept_schedule_changes = 32;
inline constexpr size_t max_kept_schedule_bytes = size_t{4} << 20;

/// The context "calendar".
///
/// schedule.change and schedule.undo have two phases. First every division says what would change;
/// if one refuses, nothing has happened and nobody is emailed. Then every division makes exactly
/// those changes. If a match was changed between the phases, its division refuses and the others
/// are rolled back. The command is answered at the end.
struct season_calendar {
  static constexpr std::string_view kind = "calendar";
  using state = CalendarState;
  using event = CalendarEvent;
  using messages = message_list<CalendarSet, CalendarGet, ScheduleChange, ScheduleUndo,
                                ScheduleDivisionsListed, ScheduleStepDone>;

  /// Replaces the calendar. The same calendar again changes nothing.
  static decided<event> decide(const state&, const CalendarSet&, const header&);

  static decided<event> decide(const state&, const CalendarGet&, const header&);

  /// Changes matches in divisions of this league, and closes dates.
  static decided<event> decide(const state&, const ScheduleChange&, const header&);

  /// Restores the matches of a change and opens its dates again. Refuses if one of the matches is
  /// neither as the change left it nor as it was before.
  static decided<event> decide(const state&, const ScheduleUndo&, const header&);

  static decided<event> decide(const state&, const ScheduleDivisionsListed&, const header&);
  static decided<event> decide(const state&, const ScheduleStepDone&, const header&);

  static void apply(state&, const event&);
};

} // namespace touchline::actors
