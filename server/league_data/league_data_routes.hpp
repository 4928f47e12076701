// Downloading and loading all data of a league.
#pragma once

#include "server/shared/gateway/league_services.hpp"

namespace touchline::server {

/// `services` must outlive the routes.
void add_league_data_routes(front::route_list& routes, league_services& services);

/// Makes a route refuse to read a league that is being loaded. Many routes read the store, which
/// the partitions' locks do not cover.
void refuse_reads_during_load(front::custom_route& route, league_services& services);

} // namespace touchline::server
