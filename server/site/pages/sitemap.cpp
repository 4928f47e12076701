#include "server/site/pages/sitemap.hpp"

#include "server/shared/formats/html.hpp"

namespace touchline::pages {

namespace {

std::string sitemap_xml(std::string_view list, std::string_view item, const std::string& origin,
                        const std::vector<std::string>& paths) {
  html items{"\n"};
  for (const auto& path : paths) {
    items += element(item, {}, {element("loc", {}, {origin + path})});
    items += "\n";
  }
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
         + element(list, {{"xmlns", "http://www.sitemaps.org/schemas/sitemap/0.9"}}, {items})
             .markup()
         + '\n';
}

} // namespace

std::string robots_text(const std::string& origin) {
  // A crawler that cannot read the API indexes only the server's HTML, which names no players.
  // Calendar services and link previews obey these rules too. Players' pages must stay allowed, or
  // their "noindex" would not be seen.
  return "User-agent: *\n"
         "Allow: /v1/*.ics\n"
         "Allow: /v1/leagues/*/crest/image\n"
         "Disallow: /v1/\n"
         "Disallow: /embed/\n"
         + (origin.empty() ? "" : "Sitemap: " + origin + "/sitemap.xml\n");
}

std::string sitemap_index(const std::string& origin, const std::vector<std::string>& paths) {
  return sitemap_xml("sitemapindex", "sitemap", origin, paths);
}

std::string sitemap(const std::string& origin, const std::vector<std::string>& paths) {
  return sitemap_xml("urlset", "url", origin, paths);
}

} // namespace touchline::pages
