// Gives the second release's catalogue the name of the first, so that one project can build both.
#pragma once

#include "parcels_release2_messages.hpp"

inline touchline::message_catalogue parcels_messages() {
  return parcels_release2_messages();
}
