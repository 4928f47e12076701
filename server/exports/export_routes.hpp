// Tables and fixtures as CSV, workbooks, calendars and positions by round.
#pragma once

#include "server/shared/gateway/gateway_fwd.hpp"
#include "server/shared/gateway/league_services.hpp"

namespace touchline::server {

/// The arguments must outlive the routes.
void add_export_routes(front::route_list& routes, league_services& services,
                       front::message_handler& messages);

} // namespace touchline::server
