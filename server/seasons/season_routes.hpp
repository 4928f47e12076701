// The routes and queries about the seasons of a whole league.
#pragma once

#include "touchline/application.hpp"

namespace touchline::server {

/// One season of a whole league, and the preview of the next.
void add_season_queries(application& app);

/// Drafts of a whole league, and new dates for matches.
void add_schedule_queries(application& app);

/// Joining a separate league as a division.
void add_join_routes(application& app);

} // namespace touchline::server
