// setup: the first steps on a server.
#pragma once

#include <CLI/CLI.hpp>

#include <functional>

namespace touchline::nodes {

/// Adds it to the program. What it is not told it asks on a terminal.
void add_setup_command(CLI::App& app, std::function<int()>& chosen);

} // namespace touchline::nodes
