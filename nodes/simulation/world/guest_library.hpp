// The library that simulated processes preload (nodes/simulation/guest/). Every program carries it,
// so that nothing has to be installed for it.
#pragma once

#include <string_view>

namespace touchline::simulated {

std::string_view guest_library();

} // namespace touchline::simulated
