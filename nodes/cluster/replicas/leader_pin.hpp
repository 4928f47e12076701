// An operator's choice of a partition's leader, as far as its replicas need to know it (ADR 135).
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <map>

namespace touchline::cluster {

/// The nodes that should not lead a pinned partition at the moment, each with the reason.
using pin_obstacles = std::map<uint32_t, PinState>;

/// Empty for a partition that is not pinned.
struct leader_pin {
  uint32_t node = 0;
  pin_obstacles obstacles = {};
};

} // namespace touchline::cluster
