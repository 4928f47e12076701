// The application that the sources of front_any_application_test share.
#pragma once

#include "nodes/front/front_configuration.hpp"
#include "touchline/application.hpp"

namespace touchline::testing {

/// Adds its hand-written routes.
void add_depot_routes(application& app);

/// Adds its queries.
void add_depot_queries(application& app);

/// Installs it, and returns the settings of its gateway.
front::front_configuration installed_depot();

} // namespace touchline::testing
