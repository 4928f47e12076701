#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "league/scheduling/league_plan.hpp"
#include "league/timetable/problem.hpp"

namespace touchline::timetable {

using calendar_day = std::chrono::sys_days;

/// A season without a last day ends before this.
inline constexpr std::chrono::days longest_season{700};

/// An opening match may be so long before the first day.
inline constexpr std::chrono::days earliest_opening{7};

/// Minutes between two kick-offs on one pitch, unless the wishes name the times.
inline constexpr std::uint32_t minutes_of_a_match = 120;

/// Days from the first to the last, both included.
struct day_range {
  calendar_day first;
  calendar_day last;

  [[nodiscard]] bool contains(calendar_day day) const noexcept {
    return first <= day && day <= last;
  }
};

/// A weekday on which the league plays, and when: minutes after midnight.
struct playing_day {
  std::chrono::weekday weekday;
  std::uint32_t kick_off = 0;
};

/// Another kick-off than that of the weekday.
struct kick_off_rule {
  std::vector<team_number> hosts; ///< all when there are none
  std::vector<day_range> days;    ///< the whole season when there are none
  std::uint32_t kick_off = 0;
};

/// The weekday on which a team is at home, whichever the league has in that part of the week.
struct home_day {
  team_number team = 0;
  std::chrono::weekday weekday;
  std::optional<std::uint32_t> kick_off;
  std::size_t wish = 0; ///< the place of the wish that keeps it off the other days
};

/// A match of another division on a ground.
struct ground_booking {
  std::string ground;
  calendar_day day;
  /// Minutes after midnight, when it is known.
  std::optional<std::uint32_t> kick_off;
  /// The name of the division, and the team that is at home.
  std::string division;
  std::string host;
};

/// Where the list that is mended has a match; teams by their names.
struct listed_venue {
  std::string home;
  std::string away;
  calendar_day day;
  std::string ground;
};

/// A match that is not played at the ground of its hosts.
struct other_venue {
  pairing match;
  calendar_day day;
  std::string ground;
};

/// What a league knows of its grounds before anybody wishes anything.
struct known_grounds {
  /// Where each team is at home, by its name.
  std::map<std::string, std::string> of_team;
  std::vector<ground_booking> bookings;
  std::vector<listed_venue> venues = {};
  /// The grounds that have several pitches, and how many.
  std::map<std::string, std::uint32_t> pitches = {};
  /// The closures of each team's home ground, by the team's name.
  std::map<std::string, scheduling::ground> home_sites = {};
  /// The closures of each ground, by its name.
  std::map<std::string, scheduling::ground> sites = {};
  /// Closures keep no team from its ground before this day.
  std::optional<calendar_day> closed_since = {};
  /// How long before a closure a match must kick off.
  std::uint32_t match_minutes = minutes_of_a_match;
};

/// What a wish is about.
enum class wish_kind : std::uint8_t {
  /// No match of `teams`, or of the whole league when there are none.
  closed,
  /// `teams` do not play at home, or do, or play away.
  not_at_home,
  at_home,
  away,
  /// `match` is on one of the days, or on none of them.
  match_on,
  match_not_on,
  /// Only one of `teams` is at home at a time.
  in_turn,
  /// None of `teams` is away while another is at home, unless they meet.
  together,
  /// At most `number` matches a day at `ground`, which `teams` share.
  ground,
  /// At least `number` rounds between two meetings.
  return_match,
  /// At most `number` matches at home, or away, one after the other.
  in_a_row,
  /// At most `number` breaks of all teams together.
  breaks,
  /// `match` has been played, and stays.
  played,
  /// `match` is on the day in the list that is mended.
  listed,
};

/// One wish, as it was written and as it is understood.
struct wish {
  wish_kind kind = wish_kind::closed;
  /// In the text, from 1; 0 for a wish that is there from the start.
  std::uint32_t line = 0;
  std::string text;
  /// A list that breaks it cannot be played; else breaking it costs `weight`.
  bool must = true;
  std::uint32_t weight = 1;
  /// One of the wishes for runs and return matches that every list has unless it says otherwise.
  bool is_usual = false;
  std::vector<team_number> teams;
  pairing match;
  std::vector<day_range> days;
  std::uint32_t number = 0;
  std::string ground;
  /// Of a ground: its matches of a day begin together, each on a pitch of its own.
  bool has_pitches = false;
  /// Of a ground: what other divisions play there.
  std::vector<ground_booking> bookings;
  /// Of a ground: when it and its pitches are closed.
  scheduling::ground site;
  /// Of a match, when it was given.
  std::optional<std::uint32_t> kick_off;
};

/// Everything that a league wants of its fixture list.
struct season_wishes {
  std::string league;
  std::vector<std::string> teams;
  /// The first one is preferred where a weekend has several.
  std::vector<playing_day> days;
  /// Days in the week that are used when the others do not suffice, within `midweek_in` if given.
  std::vector<playing_day> midweek;
  std::vector<day_range> midweek_in;
  std::vector<kick_off_rule> kick_offs;
  std::vector<home_day> home_days;
  std::uint32_t meetings = 2;
  calendar_day first;
  /// As soon as everything is played when there is none.
  std::optional<calendar_day> last;
  std::vector<wish> wishes;
  std::vector<other_venue> venues;
  /// Some wish names a round instead of a day.
  bool names_rounds = false;
  /// As in `known_grounds`.
  std::uint32_t match_minutes = minutes_of_a_match;
};

/// The most bytes and lines of a text of wishes.
inline constexpr std::size_t most_wish_bytes = 256 * 1024;
inline constexpr std::size_t most_wish_lines = 8192;

/// Reads wishes as people write them, one in a line: "closed: Ashby Town on 10 October". Dates
/// without a year are the first ones after `today`, or after the first day of the season. Adds the
/// wishes that are there from the start, unless the text has others of their kind. The league has
/// `teams` and `meetings` unless the text names others. Returns what is wrong as a sentence with
/// its line.
tl::expected<season_wishes, std::string> read_wishes(std::string_view text, calendar_day today,
                                                     std::vector<std::string> teams = {},
                                                     const known_grounds& grounds = {},
                                                     std::uint32_t meetings = 2);

} // namespace touchline::timetable
