// What a league expects of a simulated cluster whose clocks are wrong: it is not deleted during its
// grace period, no email expires, and every email can be sent after the correction.
#pragma once

#include "nodes/simulation/clock_trial.hpp"

namespace touchline::server {

simulated::clock_promises league_clock_promises();

} // namespace touchline::server
