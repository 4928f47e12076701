// The league as an application of the runtime.
#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Its catalogue, entities and revisions, and everything that it adds to the runtime's program.
application league_application();

} // namespace touchline
