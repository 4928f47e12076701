// Nodes that back their cluster up every second.
#pragma once

#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/real_cluster.hpp"

#include <string>

namespace touchline::testing {

/// Adds a schedule to the configuration of a cluster whose nodes are stopped.
inline void schedule_backups(const real_cluster& cluster, const std::string& place,
                             const std::string& settings = "every = 1s\nkeep = 1") {
  write_file(cluster.config_file(), read_file(cluster.config_file()) + "backup {\nfolder = \""
                                      + place + "\"\n" + settings + "\n}\n");
}

/// How often the nodes together have logged a text.
inline size_t times_logged(const real_cluster& cluster, const std::string& text) {
  size_t count = 0;
  for (uint32_t node = 1; node <= cluster.nodes(); ++node) {
    const auto log = cluster.log(node);
    for (auto at = log.find(text); at != std::string::npos; at = log.find(text, at + 1))
      ++count;
  }
  return count;
}

inline void wait_for_backup(const real_cluster& cluster, int number) {
  const auto text = "backup " + std::to_string(number) + " has ";
  BOOST_TEST_REQUIRE(eventually([&] { return times_logged(cluster, text) > 0; }),
                     last_words(cluster, cluster.nodes()));
}

inline void check_no_failure_was_logged(const real_cluster& cluster) {
  for (const auto* failure : {"the scheduled backup to", "could not merge the old backups"})
    BOOST_TEST(times_logged(cluster, failure) == 0u, last_words(cluster, cluster.nodes()));
}

} // namespace touchline::testing
