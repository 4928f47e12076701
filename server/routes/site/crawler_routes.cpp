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
  for (const auto& x : league.competitions) {
    const auto level = published_to({}, league.pyramid, x.choice);
    if (level == FIXTURES_AND_RESULTS)
      out.push_back(pages::path_of({"league", x.league, x.season, "table"}));
    if (level != NOT_PUBLISHED)
      out.push_back(pages::path_of({"league", x.league, x.season, "fixtures"}));
  }
  for (const auto& team : league.teams)
    if (const auto& x = league.competitions[team.competition]; x.choice != NOT_PUBLISHED)
      out.push_back(pages::path_of({"league", x.league, x.season, "team", team.team}));
  return out;
}

constexpr const char* sitemap_type = "application/xml; charset=utf-8";

/// Each league has a sitemap of its own, so that none reaches the limit of 50,000 addresses. Used
/// on the model keeper's thread only.
class sitemaps {
public:
  explicit sitemaps(league_services& services)
    : directory_{services.directory},
      visitor_{{}, services.base.config.public_reads} {}

  bool serve_league(exchange& x, const std::string& pyramid) {
    if (!directory_.refresh_league(pyramid))
      return false;
    if (const auto* league = directory_.find(pyramid, visitor_))
      x.respond(
        packed_text{pages::sitemap(origin_of(x), listed_pages(*league)), sitemap_type}.response(
          x.request));
    else
      x.refuse(removed_league());
    return true;
  }

  bool serve_index(exchange& x) {
    if (!directory_.refresh_leagues())
      return false;
    if (const std::pair version{origin_of(x), directory_.version()};
        !index_ || version_ != version) {
      index_ = std::make_unique<packed_text>(pages::sitemap_index(version.first, sitemap_paths()),
                                             sitemap_type);
      version_ = version;
    }
    x.respond(index_->response(x.request));
    return true;
  }

private:
  std::vector<std::string> sitemap_paths() const {
    std::vector<std::string> out;
    for (std::size_t i = 0; i < visitor_.audiences.size(); ++i)
      if (visitor_.audiences.at(i))
        for (const auto* x : directory_.words().at(i).leagues)
          out.push_back("/sitemap.xml?league=" + percent_encoded(x->league->pyramid));
    std::ranges::sort(out);
    return out;
  }

  league_directory& directory_;
  const league_rights visitor_;
  std::unique_ptr<packed_text> index_;
  /// The origin and the directory's version that `index_` was written for.
  std::pair<std::string, uint64_t> version_;
};

} // namespace

void add_crawler_routes(route_list& routes, league_services& services) {
  const auto serve_robots = [](const shared_exchange& x) {
    x->respond(packed_text{pages::robots_text(origin_of(*x)), "text/plain; charset=utf-8"}.response(
      x->request));
  };
  const auto serve_sitemap
    = [&services, all = std::make_shared<sitemaps>(services)](const shared_exchange& x) {
        services.base.ask_models(x, [all, x, asked = take_parameter(x->request.query, "league")] {
          return asked.empty() ? all->serve_index(*x) : all->serve_league(*x, asked);
        });
      };
  routes.add({"GET", "/robots.txt", "robots", permission::anyone, serve_robots, outside_api});
  routes.add({"GET", "/sitemap.xml", "sitemap", permission::anyone, serve_sitemap, outside_api});
}

} // namespace touchline::front
