// Pyramids, the tenants of the league application.
#pragma once

#include <string_view>

namespace touchline {

/// The pyramid that a league belongs to: "england" of "england.2". A league whose key does not end
/// with a point and a number is a pyramid of its own.
std::string_view pyramid_of(std::string_view league);

} // namespace touchline
