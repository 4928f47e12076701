#pragma once

#include "touchline/application.hpp"

namespace touchline {

/// Replaces the operator's page with the league's, which includes the cluster's pages.
void add_page(application& app);

} // namespace touchline
