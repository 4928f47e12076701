#include "server/simulation/league_simulation.hpp"

namespace touchline {

void add_simulation(application&) {}

} // namespace touchline
