#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Adds to the league the audit of teams and money in a store.
void add_store_check(application& app);

} // namespace touchline
