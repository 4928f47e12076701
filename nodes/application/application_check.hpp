// Mistakes that only show when an application's entities, catalogue and revisions are put together.
#pragma once

#include "touchline/application.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// The first mistake in an installed application: what is wrong, and what to do.
std::optional<std::string> check_application(const detail::application_parts& app);

} // namespace touchline::nodes
