// Its discount makes the price of a week negative.
#include "tests/runtime/shell/trips/trips.hpp"

int main(int argc, char** argv) {
  return trips::run_trips(argc, argv, [](int32_t nights) { return nights * (60 - 10 * nights); });
}
