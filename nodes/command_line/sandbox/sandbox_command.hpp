// The command `sandbox`, which opens a backup in a simulated cluster.
#pragma once

#include <functional>

namespace CLI { // NOLINT(readability-identifier-naming): the library's name
class App;
}

namespace touchline::sandbox {

void add_sandbox_command(CLI::App& app, std::function<int()>& chosen);

} // namespace touchline::sandbox
