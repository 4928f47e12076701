// robots.txt and the XML of sitemaps (RFC 9309 and sitemaps.org).
#pragma once

#include <string>
#include <vector>

namespace touchline::pages {

/// `origin` is "https://league.example", or empty if unknown.
std::string robots_text(const std::string& origin);

/// A list of further sitemaps.
std::string sitemap_index(const std::string& origin, const std::vector<std::string>& paths);

/// A list of pages.
std::string sitemap(const std::string& origin, const std::vector<std::string>& paths);

} // namespace touchline::pages
