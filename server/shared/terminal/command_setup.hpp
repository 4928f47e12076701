// The types with which a feature declares the functions that register its commands.
#pragma once

#include <functional>

namespace CLI { // NOLINT(readability-identifier-naming): the library's name.
class App;      // NOLINT(readability-identifier-naming)
} // namespace CLI

namespace touchline::nodes {
struct arguments;
struct common_options;
} // namespace touchline::nodes

namespace touchline::server {

/// Parsing sets this to the command that is to run. It returns the exit status.
using command_action = std::function<int()>;

} // namespace touchline::server
