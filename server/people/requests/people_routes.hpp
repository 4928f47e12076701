// The routes and queries about a league's people.
#pragma once

#include "server/shared/gateway/league_services.hpp"

#include <functional>

namespace touchline::server {

/// Finding, exporting and erasing people. `services` must outlive the routes.
void add_person_queries(application& app);
void add_person_routes(front::route_list& routes, league_services& services);

/// Players with the same name and date of birth.
void add_duplicate_queries(application& app);

/// Whether a command adds, changes or registers players.
bool may_make_duplicates(const message_info& info);

/// Adds a warning to the exchange for each of the command's players who is a likely duplicate, and
/// then calls `then` on any thread.
void warn_of_duplicates(league_services& services, const front::shared_exchange& x,
                        const answer& reply, const std::function<void()>& then);

} // namespace touchline::server
