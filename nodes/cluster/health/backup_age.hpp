// What a node tells of the backups that it makes.
#pragma once

#include "nodes/telemetry/shown_metrics.hpp"

#include <cstdint>

namespace touchline::cluster {

/// All 0 for a node that makes none.
inline void show_backup_age(caf::actor_system& system, std::uint64_t age_s,
                            std::uint64_t interval_s, std::uint64_t failures = 0,
                            std::uint64_t retries = 0) {
  nodes::show_gauge(system, "backup-age-seconds",
                    "Seconds since the point in time that the newest backup covers.", age_s);
  nodes::show_gauge(system, "backup-interval-seconds",
                    "Configured interval between backups, in seconds.", interval_s);
  nodes::show_total(system, "backup-failures", "Scheduled backups that failed.", failures);
  nodes::show_total(system, "backup-request-retries", "Requests to the bucket that were retried.",
                    retries);
}

} // namespace touchline::cluster
