// What the runtime needs to know to restore, download and load a league.
#pragma once

#include "touchline/application.hpp"

namespace touchline {

void add_move_rules(application& app);

} // namespace touchline
