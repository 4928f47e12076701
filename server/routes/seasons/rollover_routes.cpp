#include "server/routes/route_groups.hpp"

#include "server/routes/league_route.hpp"
#include "server/seasons/rollover_preview.hpp"

namespace touchline::front {

void add_rollover_routes(route_list& routes, league_services& services) {
  add_league_route<RolloverRequest, RolloverPlan>(
    routes, services, services.league_reader,
    {"POST", "/v1/pyramids/{pyramid}/seasons/{season}/rollover/preview", "rollover.preview",
     "Preview which teams would play in each division next season"},
    nodes::preview_rollover);
}

} // namespace touchline::front
