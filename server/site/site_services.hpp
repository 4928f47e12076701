// The site's part of a running gateway.
#pragma once

#include "server/site/league_home.hpp"

#include <atomic>

namespace touchline::server {

/// Pages that may wait to be written. One more is sent without content.
inline constexpr std::size_t max_waiting_pages = 256;

/// Thread safe.
struct site_services {
  explicit site_services(league_services& services)
    : homes{services, front::consistency::leader, services.published},
      homes_by_replicas{services, front::consistency::replica, services.published_by_replicas},
      pages{services.base.pools.visitors.add_queue("pages", max_waiting_pages)} {}

  league_homes& homes_in(const league_sources& from) {
    return from.level == front::consistency::replica ? homes_by_replicas : homes;
  }

  league_homes homes;
  league_homes homes_by_replicas;
  /// Writes the HTML of pages. Its jobs wait for those of the home pages.
  front::job_queue& pages;
  /// Counts the pages that were sent without content, because of a limit or a failure.
  std::atomic<uint64_t> pages_without_content = 0;
};

} // namespace touchline::server
