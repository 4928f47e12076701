// The preview of a team decision. See docs/adr/0145-team-decisions.md.
#pragma once

#include "touchline/application.hpp"

namespace touchline::server {

void add_decision_query(application& app);

} // namespace touchline::server
