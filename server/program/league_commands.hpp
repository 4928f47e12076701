#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds to the league its subcommands and settings.
void add_commands(application& app);

} // namespace touchline
