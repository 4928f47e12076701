#include "server/league_application.hpp"

int main(int argc, char** argv) {
  return touchline::run(touchline::league_application(), argc, argv);
}
