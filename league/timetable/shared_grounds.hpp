#pragma once

// Grounds that teams share, within a division and with other divisions.

#include <cstdint>
#include <vector>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// The ground at which a team is at home; null when none is known.
const wish* ground_of(const season_wishes& wishes, team_number team);

/// The same for a match, which a kept list may have elsewhere. It keeps that venue when it moves,
/// unless its teams have several matches with the same hosts.
const wish* ground_of(const season_wishes& wishes, pairing match, calendar_day day);

/// Whether two matches that begin at these times of a day cannot have the same pitch.
bool overlap(const season_wishes& wishes, calendar_day day, std::uint32_t one, std::uint32_t other);

/// Puts each team that no wish gives a ground on its own, and tells the grounds what other
/// divisions play there. A ground that no wish names takes one match a day for every two of its
/// teams, if possible: with fewer there are no whole rounds.
void add_known_grounds(const known_grounds& known, season_wishes& wishes);

/// Keeps each team from its ground on the days on which that would close during its home match.
/// The wishes must have their kick-off times already.
void keep_from_closed_grounds(const known_grounds& known, season_wishes& wishes);

/// Keeps teams from their ground on the days on which other divisions fill it, by wishes that say
/// so. What was played stays.
void close_full_grounds(season_wishes& wishes);

/// How many matches a ground still takes on a day.
std::uint32_t room_on(const season_wishes& wishes, const wish& ground, calendar_day day);

/// When a match on a ground begins, if others of the division begin there at `taken`: at `usual`,
/// else at another time that the wishes have for the weekday, else before or after the others.
std::uint32_t free_kick_off(const season_wishes& wishes, const wish& ground, calendar_day day,
                            std::uint32_t usual, std::vector<std::uint32_t> taken);

} // namespace touchline::timetable
