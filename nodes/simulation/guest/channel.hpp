// The connection of a process to the simulator.
#pragma once

#include "nodes/simulation/guest/protocol.hpp"

namespace touchline::guest {

using simulated::frame;
using simulated::frame_kind;

/// Keeps the frame until the process next waits for the simulator.
void post(const frame& head, std::string_view bytes = {});

bool has_posted();

/// Sends what has been posted.
void flush();

/// Flushes, and waits for a frame. The process ends if the simulator is gone.
simulated::frame_reader::received receive();

} // namespace touchline::guest
