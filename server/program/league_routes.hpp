#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds to the league its hand-written HTTP routes, and what a league publishes.
void add_routes(application& app);

} // namespace touchline
