#include "server/simulation/league_simulation.hpp"

#include "server/simulation/league_clock_promises.hpp"
#include "server/simulation/league_workload.hpp"

namespace touchline {

void add_simulation(application& app) {
  using namespace simulated;
  auto extension = std::make_shared<workload_extension>();
  extension->description = "Test a league on simulated clusters with injected faults";
  extension->create = [](simulated_cluster& cluster) {
    workload_options work;
    work.pause_us = cluster.chance().chance(500) ? 0 : 500 * millisecond;
    return std::make_unique<league_workload>(cluster, work);
  };
  extension->clocks = simulated::league_clock_promises();
  app.extend<workload_extension>(std::move(extension));
}

} // namespace touchline
