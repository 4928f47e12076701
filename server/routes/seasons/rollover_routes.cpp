#include "server/routes/route_groups.hpp"

#include "server/routes/league_route.hpp"
#include "server/seasons/rollover_choices.hpp"
#include "server/seasons/rollover_preview.hpp"

namespace touchline::front {

void add_rollover_routes(route_list& routes, league_services& services) {
  add_league_route<RolloverRequest, RolloverPlan>(
    routes, services, services.league_reader,
    {"POST", "/v1/pyramids/{pyramid}/seasons/{season}/rollover/preview", "rollover.preview",
     "Preview which teams would play in each division next season"},
    nodes::preview_rollover);
  add_league_route<RolloverChoicesRequest, RolloverConfirm>(
    routes, services, services.league_reader,
    {"GET", "/v1/pyramids/{pyramid}/seasons/{season}/rollover/choices", "rollover.choices",
     "Get the choices with which the next season was last started, to start it again after an "
     "undo"},
    nodes::read_rollover_choices);
}

} // namespace touchline::front
