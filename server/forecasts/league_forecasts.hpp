#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds to the league the forecasts that every node makes beside its actors.
void add_forecasts(application& app);

} // namespace touchline
