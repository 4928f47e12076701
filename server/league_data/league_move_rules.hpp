// What the runtime needs to know to restore, download and load a league.
#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Whether an effect sends one email that is in no queue, so that a restore must hold its call.
bool is_single_email(uint32_t effect);

void add_move_rules(application& app);

} // namespace touchline
