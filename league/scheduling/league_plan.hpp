// What scheduling knows about a league: its dates, grounds, teams and rules. Things refer to each
// other by their index in the plan.
#pragma once

#include <bitset>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace touchline::scheduling {

using date = std::chrono::sys_days;
using index = std::uint32_t;

/// The index of nothing.
inline constexpr index none = 0xffff'ffff;

/// The pitch of a match that names one which its ground does not have.
inline constexpr index missing_pitch = none - 1;

/// Minutes after midnight. A match without a kick-off time occupies the whole date.
using kick_off = std::optional<std::uint32_t>;

/// The longest season that is scheduled.
inline constexpr std::chrono::days max_season_length{731};

/// Dates from the first to the last, both included.
struct date_range {
  date first;
  date last;
};

using date_ranges = std::vector<date_range>;

/// Whether one of the ranges includes the date.
bool includes(const date_ranges& ranges, date day);

/// A day of the week on which matches are played.
struct match_day {
  std::chrono::weekday weekday;
  /// The first is the usual one. Matches have no kick-off time when there is none.
  std::vector<std::uint32_t> kick_offs;

  friend bool operator==(const match_day&, const match_day&) = default;
};

/// Minutes after midnight from which a ground or pitch is closed for the rest of a day. Nothing if
/// it stays open.
using closing_time = std::optional<std::uint32_t>;

/// When a match needs a pitch.
struct booking {
  date day;
  kick_off time;
  std::uint32_t minutes = 0;

  /// Whether the match would still need its pitch after this time of its day.
  [[nodiscard]] bool runs_past(closing_time closing) const;
};

/// A period in which a ground or pitch cannot be used.
struct closure {
  static constexpr std::bitset<7> every_day{0b111'1111};

  date_range dates;
  /// The closed days of the week, from 0 for Sunday.
  std::bitset<7> weekdays = every_day;
  /// On each of those days, it is closed from so many minutes after midnight.
  std::uint32_t from = 0;
};

using closures = std::vector<closure>;

/// The earliest time from which one of the closures applies on a date.
closing_time closing_on(const closures& all, date day);

struct ground {
  std::uint32_t pitches = 1;
  /// When all of it is closed.
  closures closed;
  /// When single pitches are closed, by their index.
  std::map<index, closures> closed_pitches{};

  /// When a pitch is closed by a closure of its own.
  [[nodiscard]] closing_time pitch_closing(index pitch, date day) const;

  /// When its last open pitch closes.
  [[nodiscard]] closing_time closing(date day) const;

  /// Whether a pitch's own closure keeps a match off it.
  [[nodiscard]] bool is_pitch_closed(index pitch, const booking& wanted) const {
    return wanted.runs_past(pitch_closing(pitch, wanted.day));
  }

  /// Whether a pitch exists and has no closure of its own. True for `none`, which is any pitch.
  [[nodiscard]] bool offers(index pitch, const booking& wanted) const;

  /// How many pitches are open until the end of a match.
  [[nodiscard]] std::uint32_t open_pitches(const booking& wanted) const;

  /// Whether no pitch is open until the end of a match.
  [[nodiscard]] bool is_closed(const booking& wanted) const {
    return wanted.runs_past(closing(wanted.day));
  }

  /// How many matches can be in play at the end of this one. For a match at a closed ground, which
  /// is a problem of its own, all pitches count.
  [[nodiscard]] std::uint32_t capacity(const booking& wanted) const {
    return is_closed(wanted) ? pitches : open_pitches(wanted);
  }
};

struct team {
  index division = 0;
  index ground = none;
  /// When its home ground is closed, if that is not among the plan's grounds.
  closures ground_closed;
  /// Dates on which it has or may get a cup match. No league match is put on them.
  date_ranges cup_dates{};
};

struct division {
  std::vector<index> teams;
  /// How often two teams meet in a draft; 0 for a division that is not drafted.
  std::uint32_t meetings = 0;
  /// Its usual days, the preferred one first.
  std::vector<match_day> days;
};

/// The kinds of SchedulingRule in messages/league/matches/calendars.proto.
enum class constraint_kind : std::uint8_t {
  team_unavailable,
  not_at_home,
  at_home,
  alternate_at_home,
  match_on,
  home_day,
};

struct constraint {
  constraint_kind kind = constraint_kind::team_unavailable;
  /// For `match_on`, the home team and the away team.
  std::vector<index> teams;
  date_ranges dates;
  match_day home_day;
  /// It is broken sooner than a match is moved out of its round.
  bool preference = false;
};

struct match {
  index home = 0;
  index away = 0;
  std::optional<date> day;
  kick_off time;
  index ground = none;
  /// From 0; `none` for any pitch. May be `missing_pitch`.
  index pitch = none;
  index referee = none;
  /// From 1, in a draft.
  std::uint32_t round = 0;
};

struct league_plan {
  /// At most `max_season_length` apart.
  date start;
  date end;
  /// Used only when a division's usual days are not enough.
  std::vector<match_day> midweek;
  date_ranges closed;
  /// How long a match occupies its pitch and its referee.
  std::uint32_t match_minutes = 120;
  std::vector<ground> grounds;
  std::vector<team> teams;
  std::vector<division> divisions;
  std::vector<constraint> constraints;
  /// The matches that exist already.
  std::vector<match> matches;

  /// Whether the date is in the season and not closed.
  [[nodiscard]] bool is_open(date day) const;

  /// When a match on this date and at this time needs its pitch.
  [[nodiscard]] booking booking_at(date day, kick_off time) const {
    return {day, time, match_minutes};
  }

  /// Whether two matches of one date need their pitch or referee at the same time.
  [[nodiscard]] bool overlap(kick_off one, kick_off other) const;

  /// For each team, the constraints that name it.
  [[nodiscard]] std::vector<std::vector<index>> constraints_by_team() const;
};

/// The entry for the date's day of the week; null when there is none.
const match_day* find_match_day(const std::vector<match_day>& days, date day);

/// Whether a constraint forbids a team that it names to play at home, or away, on a date. False for
/// the kinds that depend on other matches.
bool forbids(const constraint& rule, bool at_home, date day);

/// Whether a date is a usual day of a team's division, or the team's own home day. `rules` are the
/// constraints that name the team.
bool is_usual_day(const league_plan& plan, index home, const std::vector<index>& rules, date day);

/// The kick-off times for a team's home match on a date, the usual one first: those of its own home
/// day, of its division's day or of the midweek day, or else of its division's first day. Never
/// empty. `rules` are the constraints that name the team.
std::vector<kick_off> kick_offs_for(const league_plan& plan, index home,
                                    const std::vector<index>& rules, date day);

} // namespace touchline::scheduling
