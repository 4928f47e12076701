// What a season and its match desk both need to know about a ruling.
#pragma once

#include "messages/league/matches/rulings.hpp"

#include <cstdint>

namespace touchline::actors {

/// The ID that a later undo will name: the ruling's own, unless it reinstates an earlier one.
inline uint32_t id_in_force_after(const SeasonRuling& ruling) {
  return ruling.reinstates().empty() ? ruling.id() : *ruling.reinstates().rbegin();
}

} // namespace touchline::actors
