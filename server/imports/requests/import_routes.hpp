// The route that imports a season from a file.
#pragma once

#include "touchline/application.hpp"

namespace touchline::server {

void add_import_routes(application& app);

} // namespace touchline::server
