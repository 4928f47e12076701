// The trial of broken links, which every seed of `simulate-cluster` runs, finds the fault that it
// is meant to find.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/simulation/link_trial.hpp"
#include "nodes/simulation/simulation_run.hpp"
#include "server/simulation/league_workload.hpp"

#include <spdlog/spdlog.h>

using namespace touchline::simulated;
using namespace touchline::server;

BOOST_AUTO_TEST_CASE(service_returns_during_the_fault_only_if_nodes_relay) {
  spdlog::set_level(spdlog::level::off);
  for (uint64_t seed = 1; seed <= 6; ++seed)
    for (const auto relays : {true, false}) {
      auto options = drawn_options(seed, seed % 2 == 0 ? 5 : 3);
      options.relays = relays;
      simulated_cluster cluster{options};
      const auto played = league_scenario().create(cluster);
      const auto took_us = try_broken_links(cluster, *played);
      const auto problem = cluster.problems().empty() ? "" : cluster.problems().front();
      BOOST_TEST_MESSAGE("seed " << seed << ": " << took_us / millisecond << " ms " << problem);
      BOOST_TEST(problem.empty() == relays, "seed " << seed << ": " << problem);
    }
}
