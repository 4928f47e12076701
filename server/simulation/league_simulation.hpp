#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds to the league its workload and checks for the cluster simulation.
void add_simulation(application& app);

} // namespace touchline
