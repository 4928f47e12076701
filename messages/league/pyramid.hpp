// Pyramids, the tenants of the league application.
#pragma once

#include <string>
#include <string_view>

namespace touchline {

/// The pyramid that a league belongs to: "england" of "england.2". A league whose key does not end
/// with a point and a number is a pyramid of its own.
std::string_view pyramid_of(std::string_view league);

/// The id under which the clubs, grounds and calendar of `pyramid` know a team of `division`: its
/// key, or "OLD/KEY" while the division still has the key that it had as a separate league.
std::string team_id(std::string_view pyramid, std::string_view division, std::string_view team);

} // namespace touchline
