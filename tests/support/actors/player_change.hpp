// A player as a message that changes one has him.
#pragma once

#include "messages/league/values.hpp"

namespace touchline {

/// Both have the same numbers: programs that know no PlayerChange send a Player.
inline PlayerChange change_to(const Player& player) {
  PlayerChange out;
  out.ParseFromString(player.SerializeAsString());
  return out;
}

} // namespace touchline
