// robots.txt and sitemap.xml.
#include "server/routes/route_groups.hpp"

#include "nodes/front/http/packed_text.hpp"
#include "nodes/front/http/percent_encoding.hpp"
#include "server/pages/page_address.hpp"
#include "server/pages/sitemap.hpp"

#include <algorithm>

namespace touchline::front {

namespace {

/// A league's home page, and the current tables, fixtures and teams. They link to its matches.
std::vector<std::string> listed_pages(const directory_league& league) {
  std::vector<std::string> out;
  if (league.joined_to.empty())
    out.push_back(pages::path_of({"league", league.pyramid}));
  for (const auto& x : league.competitions)
    for (const auto* page : {"table", "fixtures"})
      out.push_back(pages::path_of({"league", x.league, x.season, page}));
  for (const auto& team : league.teams) {
    const auto& x = league.competitions[team.competition];
    out.push_back(pages::path_of({"league", x.league, x.season, "team", team.team}));
  }
  return out;
}

/// Each league has a sitemap of its own, so that none reaches the limit of 50,000 addresses.
void respond_with_sitemap(const shared_exchange& x,
                          const tl::expected<league_directory::league_entries, problem>& leagues) {
  if (!leagues)
    return x->refuse(leagues.error());
  const auto origin = origin_of(*x);
  const auto respond = [&x](std::string xml) {
    x->respond(packed_text{std::move(xml), "application/xml; charset=utf-8"}.response(x->request));
  };
  const auto asked = take_parameter(x->request.query, "league");
  if (asked.empty()) {
    std::vector<std::string> paths;
    for (const auto& league : *leagues)
      paths.push_back("/sitemap.xml?league=" + percent_encoded(league->pyramid));
    return respond(pages::sitemap_index(origin, paths));
  }
  const auto found
    = std::ranges::find(*leagues, asked, [](auto& league) { return league->pyramid; });
  if (found == leagues->end())
    return x->refuse(removed_league());
  respond(pages::sitemap(origin, listed_pages(**found)));
}

} // namespace

void add_crawler_routes(route_list& routes, league_services& services) {
  const auto serve_robots = [](const shared_exchange& x) {
    x->respond(packed_text{pages::robots_text(origin_of(*x)), "text/plain; charset=utf-8"}.response(
      x->request));
  };
  const auto serve_sitemap = [&services](const shared_exchange& x) {
    services.directory.list_public(std::bind_front(respond_with_sitemap, x));
  };
  routes.add({"GET", "/robots.txt", "robots", permission::anyone, serve_robots, outside_api});
  routes.add({"GET", "/sitemap.xml", "sitemap", permission::anyone, serve_sitemap, outside_api});
}

} // namespace touchline::front
