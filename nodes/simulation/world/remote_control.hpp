// Lets another program, such as a test in Node.js, drive a `world` through two pipes. The protocol
// is described in docs/reference/simulator.md.
#pragma once

#include <iosfwd>

namespace touchline::simulated {

class world;

/// Returns at the end of the input. Throws std::exception for a request that it cannot follow.
void serve_remote_control(world& simulation, std::istream& in, std::ostream& out);

} // namespace touchline::simulated
