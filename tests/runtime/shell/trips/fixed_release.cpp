// Every night has the same price.
#include "tests/runtime/shell/trips/trips.hpp"

int main(int argc, char** argv) {
  return trips::run_trips(argc, argv, [](int32_t nights) { return nights * 50; });
}
