// The English leagues that the cluster demo plays.
#pragma once

#include <string_view>

namespace touchline::demo {

/// The text of config/england.conf, which is built into the program.
std::string_view english_leagues();

} // namespace touchline::demo
