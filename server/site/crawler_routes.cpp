// robots.txt and sitemap.xml.

#include "messages/league/pyramid.hpp"
#include "server/shared/formats/page_address.hpp"
#include "server/shared/gateway/league_query.hpp"
#include "server/site/pages/sitemap.hpp"
#include "server/site/site_routes.hpp"
#include "text/percent_encoding.hpp"

namespace touchline::server {

namespace {

/// A league's home page, and the current tables, fixtures and teams. They link to its matches.
std::vector<std::string> listed_pages(const listed_league& league) {
  std::vector<std::string> out;
  if (league.shown_as() == league.pyramid)
    out.push_back(pages::path_of({"league", league.pyramid}));
  for (const auto& x : league.divisions) {
    if (pyramid_of(x.key) != league.pyramid)
      continue;
    const auto level = published_to({}, league.pyramid, x.choice);
    if (level == FIXTURES_AND_RESULTS)
      out.push_back(pages::path_of({"league", x.key, x.newest_season, "table"}));
    if (level != NOT_PUBLISHED)
      out.push_back(pages::path_of({"league", x.key, x.newest_season, "fixtures"}));
  }
  for (const auto& team : league.teams)
    if (const auto& x = league.divisions[team.division]; x.choice != NOT_PUBLISHED)
      out.push_back(pages::path_of(
        {"league", x.key, x.newest_season, "team", league.text(team.key, team.end)}));
  return out;
}

/// Each league has a sitemap of its own, so that none reaches the limit of 50,000 addresses.
route_result serve_sitemap(const route_request& request, query_context& current) {
  directory_reader leagues{
    league_query{current}.services.directory, front::consistency::leader, {}};
  std::string text;
  if (const auto asked = request.parameter("league"); asked.empty()) {
    std::vector<std::string> paths;
    leagues.each({}, [&paths](const directory_reader::shared_league& league) {
      if (!league->divisions.empty())
        paths.push_back("/sitemap.xml?league=" + percent_encoded(league->pyramid));
      return true;
    });
    text = pages::sitemap_index(request.base_url, paths);
  } else if (const auto league = leagues.find(asked); league && !league->divisions.empty()) {
    text = pages::sitemap(request.base_url, listed_pages(*league));
  }
  if (const auto& failure = leagues.failure())
    return tl::unexpected{*failure};
  if (text.empty())
    return refuse(NOT_FOUND, removed_league().detail);
  return route_response{std::move(text)};
}

} // namespace

void add_crawler_routes(application& app) {
  const auto robots = [](const route_request& request, query_context&) {
    return route_response{pages::robots_text(request.base_url)};
  };
  app.route("GET /robots.txt", robots, {"robots", permission::anyone, "text/plain; charset=utf-8"});
  app.route("GET /sitemap.xml", serve_sitemap,
            {.name = "sitemap",
             .allow = permission::anyone,
             .content_type = "application/xml; charset=utf-8",
             .pool = search_pool});
}

} // namespace touchline::server
