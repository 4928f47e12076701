#pragma once

#include <cstdint>

namespace touchline::league {

/// What a column of a list of matches can hold.
enum class column : std::uint8_t {
  round,
  date,
  time,
  home,
  away,
  home_key,
  away_key,
  pairing, ///< both teams in one cell
  score,   ///< both teams' goals in one cell
  home_goals,
  away_goals,
  half_time,
  home_half_time,
  away_half_time,
  award,
  home_shoot_out,
  away_shoot_out,
  play_off,
  state,
  ground,
  reason,
  season,
  league,
  stage,
  group,
  extra_time, ///< the score after it, or a word for yes
  shoot_out,  ///< both teams' goals in one cell
  cup_round,  ///< of Touchline's own lists; so is the next one
  pitch,
  season_rules, ///< of Touchline's own lists, in one of the rows
  category,     ///< an age group or gender
  time_zone,    ///< of the row's date and time, as an IANA name
  finished,     ///< yes or no; a score counts only if it is not no
  gender,       ///< beside `category`
  year,         ///< of a date that is written without it; so are the next two
  month,
  weekday,
  team, ///< a row is written from this team's side; the next four belong to it
  opponent,
  side, ///< home or away
  goals_for,
  goals_against,
  home_points, ///< of Touchline's own lists: points adjustments; so is the next one
  away_points,
  decider, ///< of Touchline's own lists; so are the next three
  ruling,
  postponed_from,
  former_score,
};

} // namespace touchline::league
