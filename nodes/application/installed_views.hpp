// The views of the application that this process runs.
#pragma once

#include "touchline/view.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// The source of a view for a kind, or its first if `kind` is empty; null if there is none.
const detail::view_source* find_view(std::string_view name, std::string_view kind = {});

/// The first mistake in the views.
std::optional<std::string> check_views();

} // namespace touchline::nodes
