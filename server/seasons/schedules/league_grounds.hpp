// What a league knows when one of its seasons is drafted: the list that it has, where its teams are
// at home, and what the other divisions of its pyramid play on those grounds.
#pragma once

#include "messages/runtime/error.hpp"
#include "server/seasons/schedules/wished_list.hpp"
#include "touchline/entity_access.hpp"

#include <tl/expected.hpp>

#include <string>

namespace touchline::server {

/// Reads the division with its league's grounds, calendar and other divisions. Blocks. A league or
/// a season that does not exist yet is not an error.
tl::expected<wished_season, refusal> read_wished_season(entity_access& access,
                                                        const std::string& league,
                                                        const std::string& season);

/// Adds where the teams and the matches of a list that is kept are at home.
void add_venues(const league::season_file& kept, timetable::known_grounds& to);

/// Adds the matches of another division's file that name their ground.
void add_bookings(const league::season_file& other, const std::string& division,
                  timetable::known_grounds& to);

} // namespace touchline::server
