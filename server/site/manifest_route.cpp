// The web app manifest of a league: the page's own, with the league's name and colour.
#include "server/shared/gateway/route_groups.hpp"

#include "nodes/front/http/packed_text.hpp"
#include "nodes/front/page_files.hpp"
#include "text/percent_encoding.hpp"

#include <nlohmann/json.hpp>

namespace touchline::server {

namespace {

const front::page_file& plain_manifest() {
  return *front::find_page_file("/page/offline/app.webmanifest");
}

std::string manifest_of(const LeagueHome& league) {
  auto manifest = nlohmann::json::parse(plain_manifest().bytes);
  // An app on an iPhone does not share the browser's storage, so its address names the league.
  manifest["id"] = manifest["start_url"] = "/?league=" + percent_encoded(league.pyramid());
  if (!league.name().empty())
    manifest["name"] = manifest["short_name"] = league.name();
  if (!league.site().colour().empty())
    manifest["theme_color"] = league.site().colour();
  return manifest.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

/// A private league gets the same manifest as one that does not exist. Other failures are reported,
/// so that an installed app keeps its name.
void serve_manifest(league_services& services, const front::shared_exchange& x) {
  services.public_sources().homes.find(
    x->path.field("pyramid"), {}, [x](const tl::expected<LeagueHome, front::problem>& league) {
      if (league)
        return x->respond(
          front::packed_text{manifest_of(*league), "application/manifest+json"}.response(
            x->request));
      if (league.error().code != NOT_FOUND && league.error().code != UNAUTHENTICATED)
        return x->refuse(league.error());
      x->respond(front::page_response(plain_manifest(), x->request));
    });
}

} // namespace

void add_manifest_route(front::route_list& routes, league_services& services) {
  routes.add({"GET", "/manifest/{pyramid}", "page", permission::anyone,
              std::bind_front(serve_manifest, std::ref(services)), front::outside_api});
}

} // namespace touchline::server
