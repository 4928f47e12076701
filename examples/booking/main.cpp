#include "application.hpp"

int main(int argc, char** argv) {
  return touchline::run(booking::booking_application(), argc, argv);
}
