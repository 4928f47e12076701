// The command `simulator`.
#pragma once

#include <functional>

namespace CLI {
class App;
}

namespace touchline::nodes {

void add_simulator_command(CLI::App& app, std::function<int()>& chosen);

} // namespace touchline::nodes
