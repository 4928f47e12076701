// The league's queries and hand-written routes, by subject. The arguments must outlive the routes.
#pragma once

#include "nodes/front/dispatch/message_handler.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <string>

namespace touchline::server {

/// Of the parameter `key`, in the OpenAPI document.
inline constexpr const char* link_key_description
  = "The key of a read-only link, as an alternative to a token";

/// The path of a season, and its two parameters.
inline std::string season_path(const std::string& rest) {
  return "/v1/leagues/{league}/seasons/{season}/" + rest;
}
inline constexpr front::route_parameter league_in_path{"league", "path",
                                                       "The division's key, such as en.1"};
inline constexpr front::route_parameter season_in_path{"season", "path",
                                                       "The season's key, such as 2022-23"};

/// The list of leagues.
void add_league_list_route(front::route_list& routes, league_services& services);

/// Joining a separate league as a division.
void add_join_routes(front::route_list& routes, league_services& services);

/// Drafts of a whole league, and new dates for matches.
void add_schedule_queries(application& app);

/// The history of a league, with the commands that undo it.
void add_history_queries(application& app);

/// One season of a whole league, and the preview of the next.
void add_season_queries(application& app);

/// Tables and fixtures as CSV, workbooks, calendars and positions by round.
void add_export_routes(front::route_list& routes, league_services& services,
                       front::message_handler& messages);

/// Importing a season.
void add_import_routes(front::route_list& routes, league_services& services);

/// The accounts of a pyramid or club, and links.
void add_league_account_routes(front::route_list& routes, league_services& services);

/// One team's fixtures for whoever has its link.
void add_team_link_routes(front::route_list& routes, league_services& services);

/// The signed-in account's rights, matches and links.
void add_own_account_queries(application& app);

/// The telephone numbers of a match's officials.
void add_contact_query(application& app);

/// Downloading and loading all data of a league.
void add_league_data_routes(front::route_list& routes, league_services& services);

/// Finding, exporting and erasing a league's people.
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

/// Makes the routes so far refuse to read a league that is being loaded. Many of them read the
/// store, which the partitions' locks do not cover.
void refuse_reads_during_load(front::route_list& routes, league_services& services);

/// How much of their quotas leagues use.
void add_usage_queries(application& app);

/// The clubs' accounts, their summary and spreadsheet, and bank statements.
void add_money_queries(application& app);

/// Applies a change of quotas or of a suspension at once. Ignores other commands.
void note_hosting_command(league_services& services, const front::exchange& x);

/// Lost passwords and unsubscribe links.
void add_mail_routes(front::route_list& routes, front::gateway& services);

/// Creating a league with a confirmed email address, if `hosting.sign-up` is on.
void add_sign_up_routes(front::route_list& routes, front::gateway& services);

/// The value that tells devices to drop their saved pages.
void add_edition_query(application& app);

/// A league's web app manifest.
void add_manifest_route(front::route_list& routes, league_services& services);

/// Responds with the web app's page for the request's path, which may be "Page not found".
void serve_league_page(league_services& services, const front::shared_exchange& x);

/// robots.txt and sitemap.xml.
void add_crawler_routes(application& app);

/// The search for leagues and teams.
void add_search_query(application& app);

/// A league's home page and legal texts.
void add_home_routes(front::route_list& routes, league_services& services);

/// The pages that are about a league, and its crest.
void add_league_page_routes(front::route_list& routes, league_services& services);

} // namespace touchline::server
