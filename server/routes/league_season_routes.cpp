#include "server/routes/route_groups.hpp"

namespace touchline::front {

void add_league_season_routes(route_list&, league_services&) {}

} // namespace touchline::front
