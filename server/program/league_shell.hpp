#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds to the league its commands of the admin shell.
void add_shell_commands(application& app);

} // namespace touchline
