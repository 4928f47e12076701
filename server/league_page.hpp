#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds to the league its web page.
void add_page(application& app);

} // namespace touchline
