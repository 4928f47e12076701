// An application with child workflows, in two releases that differ in their prices.
#pragma once

#include <cstdint>

namespace trips {

int run_trips(int argc, char** argv, int32_t (*price_of)(int32_t nights));

} // namespace trips
