// The processor's cycle counter, with which Protobuf seeds the order of every map.
#pragma once

namespace touchline::guest {

/// From now on it shows virtual time. Only x86-64 allows that.
void replace_cycle_counter();

} // namespace touchline::guest
