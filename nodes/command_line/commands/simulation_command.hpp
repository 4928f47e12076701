// The command simulate-cluster.
#pragma once

#include <functional>

namespace CLI {
class App;
}

namespace touchline::simulated {

struct scenario;

/// Registers the command, for an application that has a scenario (nodes/simulation/workload.hpp).
/// It prints a line for each seed that failed, with the command that repeats it, and then
/// returns 1.
void add_simulate_cluster(CLI::App& app, std::function<int()>& chosen, const scenario& tested);

} // namespace touchline::simulated
