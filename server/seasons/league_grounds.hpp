// What a league knows when one of its seasons is drafted: the list that it has, where its teams are
// at home, and what the other divisions of its pyramid play on those grounds.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/access/league_access.hpp"
#include "server/seasons/wished_list.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::nodes {

/// The divisions whose grounds are looked at are PYRAMID, and PYRAMID.1 up to this number.
inline constexpr int max_divisions_with_grounds = 32;

/// A team is at home where the list has most of its home matches, else at its stadium. Waits for
/// the answers; a league or a season that is not there yet is no error.
tl::expected<wished_season, refusal> read_wished_season(league_access& access,
                                                        const std::string& league,
                                                        const std::string& season);

/// Adds where the teams and the matches of a list that is kept are at home.
void add_venues(const league::season_file& kept, timetable::known_grounds& to);

/// Adds the matches of another division's file that name their ground.
void add_bookings(const league::season_file& other, const std::string& division,
                  timetable::known_grounds& to);

} // namespace touchline::nodes
