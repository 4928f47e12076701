#include "server/routes/league_routes.hpp"

namespace touchline {

void add_routes(application&) {}

} // namespace touchline
