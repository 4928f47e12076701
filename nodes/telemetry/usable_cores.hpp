// How many threads this process can keep busy.
#pragma once

#include <cstddef>

namespace touchline::nodes {

/// The machine's cores, or the container's CPU limit (cgroup v2) rounded up if that is lower.
std::size_t usable_cores();

} // namespace touchline::nodes
