#include "server/forecasts/league_forecasts.hpp"

namespace touchline {

void add_forecasts(application&) {}

} // namespace touchline
