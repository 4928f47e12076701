// The routes and queries of a league's public site. `services` must outlive the routes.
#pragma once

#include "server/shared/gateway/league_services.hpp"

namespace touchline::server {

/// The list of leagues.
void add_league_list_route(front::route_list& routes, league_services& services);

/// A league's home page and legal texts.
void add_home_routes(front::route_list& routes, league_services& services);

/// One team's fixtures for whoever has its link.
void add_team_link_routes(front::route_list& routes, league_services& services);

/// The pages that are about a league, its manifest and its crest.
void add_league_page_routes(front::route_list& routes, league_services& services);

/// Responds with the web app's page for the request's path, which may be "Page not found".
void serve_league_page(league_services& services, const front::shared_exchange& x);

/// robots.txt and sitemap.xml.
void add_crawler_routes(application& app);

/// The search for leagues and teams.
void add_search_query(application& app);

/// The value that tells devices to drop their saved pages.
void add_edition_query(application& app);

/// The value of X-Robots-Tag for what a team's link shows.
inline constexpr const char* not_indexed = "noindex, nofollow";

} // namespace touchline::server
