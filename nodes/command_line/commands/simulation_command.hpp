// The command simulate-cluster.
#pragma once

#include <functional>

namespace CLI {
class App;
}

namespace touchline::simulated {

/// Registers the command if the application has a workload (nodes/simulation/workload.hpp). It
/// prints a line for each seed that failed, with the command that repeats it, and then returns 1.
void add_simulate_cluster(CLI::App& app, std::function<int()>& chosen);

} // namespace touchline::simulated
